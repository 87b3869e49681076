// A step as a sentence, in which each value is a control.
import {h} from 'preact';
import type {ComponentChild} from 'preact';
import {valueAt} from '../workplace/schema.ts';
import type {Path} from '../workplace/schema.ts';
import type {Board} from './board.ts';
import {Field, Word} from './controls.ts';
import {textsIn} from './design.ts';
import type {Flow} from './design.ts';
import {isKeys, keysIn, shown, typed, wordsOf} from './values.ts';
import type {Keys, Value} from './values.ts';

/** The words around the value of each key, in the order of a sentence. Any other key appears with its name. */
const PHRASES = new Map(Object.entries({
  call: 'Call _', publish: 'Without waiting, send to _', work: 'Compute for _', wait: 'Wait for _', return: 'Reply _',
  respond: 'Reply _ now, and go on', fail: 'Fail with _', set: 'Set _', for_each_of: 'For each item of _',
  for_each: 'For each number below _', repeat: 'Repeat _ times', while: 'while _', when: 'If _',
  share: 'In _ of the cases', key: 'for _', keys: 'for all of _', value: 'with _', user: 'to the user _',
  first: 'at most _ items', as: 'and get _', at_once: 'with _ at once', timeout: 'within _', retry: 'and retry _',
  changes: 'and change _', ignore_failure: 'and go on after a failure: _',
}));
const NAMING_KEYS = ['key', 'keys', 'value', 'user', 'for_each_of'];
/** These keys hold further steps. */
export const BLOCKS = ['steps', 'parallel', 'branch', 'not_found', 'otherwise', 'on'];

/** The names that the steps of an operation give to replies and variables. */
export function namesIn(flow: Flow): string[] {
  return textsIn((flow.part.keys.on as Keys)[flow.name], []).flatMap(([text, path]) => {
    if (path.at(-2) === 'set') return String(path.at(-1));
    return path.at(-1) === 'as' ? text : String(path.at(-1)).startsWith('for_each') ? 'item' : [];
  });
}

/** The reply to a call with many keys also lists those that do not exist. */
function missingIn({design}: Board, flow: Flow): string[] {
  return design.callsOf(flow).map(({path}) => keysIn(valueAt(design.data, path.slice(0, -1))))
    .flatMap(step => step.keys && step.as ? `${shown(step.as)}.missing` : []);
}

function controlOf(board: Board, flow: Flow, value: Value, path: Path): ComponentChild {
  const key = String(path.findLast(step => typeof step === 'string'));
  const entry = {label: wordsOf(key), value: shown(value), write: (text: string) => board.write(path, typed(text))};
  const variables = {words: [...namesIn(flow), ...missingIn(board, flow), 'key', 'value', 'user'],
    names: board.design.termsOf(flow)};
  if (['call', 'publish'].includes(key)) return h(Word, {...entry, words: board.addressesFor(flow.part)});
  if (NAMING_KEYS.includes(key) && Array.isArray(value)) {
    return value.map((item, index) => [index > 0 && ' and ', controlOf(board, flow, item, [...path, index])]);
  }
  if (key === 'changes' && Array.isArray(value) && value.every(isKeys)) {
    return value.map((change, index) => [index > 0 && '; ', Object.entries(change).map(([name, one]) =>
      [` ${wordsOf(name)} `, controlOf(board, flow, one, [...path, index, name])])]);
  }
  if (NAMING_KEYS.includes(key)) return h(Word, {...entry, ...variables});
  const inner = isKeys(value) ? Object.entries(value) : [];
  if (inner.length === 1 && typeof inner[0][1] === 'string' && key !== 'set') {
    const [[name, text]] = inner;
    return [h(Field, {...entry, value: shown(text),
      write: next => next ? board.write([...path, name], typed(next)) : board.write(path)}),
    name === 'retries' ? ' times' : ` (${wordsOf(name)})`];
  }
  const terms = ['when', 'while'].includes(key) && entry.value.match(/^([\w.]+) ([<>]=?|[=!]=) (\S+)$/)?.slice(1);
  if (terms) {
    const term = (index: number, label: string) =>
      ({label, value: terms[index], write: (text: string) => entry.write(terms.with(index, text).join(' '))});
    return [h(Word, {...term(0, 'subject'), ...variables}), ' ',
      h(Word, {...term(1, 'comparison'), words: ['<', '<=', '==', '!=', '>=', '>']}), ' ', h(Field, term(2, 'limit'))];
  }
  const words = board.language?.choices(board.design.data, path).map(({name}) => name) ?? [];
  return words.length > 0 ? h(Word, {...entry, words}) : h(Field, entry);
}

export function sentenceOf(board: Board, flow: Flow, given: Keys, path: Path): ComponentChild {
  // A call passes the key on, unless it names another one.
  const passesKey = (given.call ?? given.publish) && !given.keys && board.design.termsOf(flow).has('key');
  const step: Keys = passesKey ? {key: 'key', ...given} : given;
  const keys = [...new Set([...PHRASES.keys(), ...Object.keys(step)])]
    .filter(key => step[key] != null && !BLOCKS.includes(key));
  const hasVerb = keys.some(key => /^[A-Z]|^while/.test(PHRASES.get(key) ?? ''));
  const opening = step.parallel ? 'In parallel' : step.branch ? 'Take one way'
    : path.at(-2) === 'branch' ? 'Otherwise' : 'In sequence';
  return [!hasVerb && h('span', {}, opening), keys.map(key => {
    const phrase = key === 'keys' && !step.call ? 'with the merged _' : key === 'as' && !step.call ? 'named _'
      : PHRASES.get(key) ?? `${wordsOf(key)} _`;
    const [before, after] = phrase.split('_');
    return h('span', {key}, before, controlOf(board, flow, step[key], [...path, key]), after);
  })];
}
