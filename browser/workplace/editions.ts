// The keys of a question in one of its editions.
import {isKeys, keysIn, located, merged, resolved, textIn, valueOf} from '../drawing/values.ts';
import type {Keys} from '../drawing/values.ts';
import type {Files} from './program.ts';

/** A question with fewer editions is read in its last one. */
export const LATEST_EDITION = '2';
const RULES = 'questions/common/rules.yaml';

/** The keys of the question that the file answers, in the edition of the answer. */
export function questionIn(file: string, files: Files): Keys {
  const {answers, edition} = resolved(file, files);
  const name = textIn(answers);
  if (!name) return {};
  const path = /[./]/.test(name) ? located(name, file, files) : `questions/${name}.yaml`;
  const question = keysIn(merged(resolved(RULES, files), resolved(path, files)));
  const hasSecond = isKeys(keysIn(valueOf(textIn(files[path]))).edition_2);
  return hasSecond && edition === '2' ? keysIn(merged(question, question.edition_2)) : question;
}
