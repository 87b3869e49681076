// The keys of a question, with those of its bases and of the shipped rules.
import {isKeys, keysIn, located, merged, resolved, textIn, valueOf} from '../drawing/values.ts';
import type {Keys} from '../drawing/values.ts';
import type {Files} from './program.ts';

const RULES = 'questions/common/rules.yaml';
const FAILOVER = 'questions/common/failover.yaml';

/** The keys of the question that the file answers. */
export function questionIn(file: string, files: Files): Keys {
  const name = textIn(resolved(file, files).answers);
  if (!name) return {};
  const path = /[./]/.test(name) ? located(name, file, files) : `questions/${name}.yaml`;
  const hasOverrides = isKeys(keysIn(valueOf(textIn(files[path]))).edition_2);
  const rules = merged(resolved(RULES, files), hasOverrides ? resolved(FAILOVER, files) : {});
  const question = keysIn(merged(rules, resolved(path, files)));
  return hasOverrides ? keysIn(merged(question, question.edition_2)) : question;
}
