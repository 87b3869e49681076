// The edition of a question. `napkin --page` reads only the first one, so the page gives it the second one as a file
// that extends the question.
import {isKeys, keysIn, located, merged, resolved, textIn, valueOf, written} from '../drawing/values.ts';
import type {Keys} from '../drawing/values.ts';
import type {Files} from './program.ts';

const RULES = 'questions/common/rules.yaml';

/** The question that the answer at `file` names, over its bases. */
function sourceOf(name: string, file: string, files: Files): {path: string, question: Keys, hasSecond: boolean} {
  const path = /[./]/.test(name) ? located(name, file, files) : `questions/${name}.yaml`;
  return {path, question: name ? keysIn(merged(resolved(RULES, files), resolved(path, files))) : {},
    hasSecond: isKeys(keysIn(valueOf(textIn(files[path]))).edition_2)};
}

/** The keys of the question that the file answers, in the edition of the answer. */
export function questionIn(file: string, files: Files): Keys {
  const {answers, edition} = resolved(file, files);
  const {question, hasSecond} = sourceOf(textIn(answers), file, files);
  return hasSecond && edition === '2' ? keysIn(merged(question, question.edition_2)) : question;
}

/** A question whose first edition is the second one of the named question, if that has one. */
export function secondEdition(name: string, file: string, files: Files): {path: string, text: string} | undefined {
  const {path, question, hasSecond} = sourceOf(name, file, files);
  const keys = {napkin: '1', extends: path.split('/').at(-1)!, name: question.name ?? name,
    ...keysIn(question.edition_2)};
  return hasSecond ? {path: `${path}.second.yaml`, text: written(keys)} : undefined;
}

/** The named question with other keys in its latest edition. */
export function changedQuestion(name: string, file: string, files: Files, keys: Keys): {path: string, text: string} {
  const {path, question, hasSecond} = sourceOf(name, file, files);
  const changes = hasSecond ? {edition_2: merged(question.edition_2, keys)} : keys;
  return {path: `${path}.changed.yaml`,
    text: written({napkin: '1', extends: path.split('/').at(-1)!, name: question.name ?? name, ...changes})};
}

/** The answer to start from, in the latest edition of its question, as `napkin init` writes it. */
export function inLatestEdition(start: string, question = ''): string {
  const isBehind = /^edition_2:/m.test(question) && !/^edition:/m.test(start);
  return isBehind ? start.replace(/^answers:.*\n/m, '$&edition: 2\n') : start;
}
