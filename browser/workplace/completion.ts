// Completion and explanations in the editor. Keys and choices come from the schema, names from the scenario itself.
import {startCompletion} from '@codemirror/autocomplete';
import type {Completion, CompletionContext, CompletionResult} from '@codemirror/autocomplete';
import type {EditorState} from '@codemirror/state';
import type {Contents, Question} from './contents.ts';
import {placeAt} from './place.ts';
import type {Place} from './place.ts';
import {childOf, valueAt} from './schema.ts';
import type {Explained, Language} from './schema.ts';

export interface Vocabulary {
  language: Language;
  contents: Contents;
  /** Limits the kinds, and adds operations to call. */
  question?: Question;
}

const CALLING_KEYS = ['call', 'calls', 'to'];
const PERCENTILES = ['p50', 'p90', 'p99'].map(name => ({name, about: 'a percentile of the latency'}));

function keysOf(value: unknown): string[] {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? Object.keys(value) : [];
}

function option({name, about, default: usual}: Explained, more: Partial<Completion> = {}): Completion {
  return {label: name, detail: usual, info: about || undefined, ...more};
}

function keyOptions({language}: Vocabulary, {data, path}: Place, typed: string, hasColon: boolean): Completion[] {
  const present = keysOf(valueAt(data, path)).filter(key => key !== typed);
  return language.keys(data, path).filter(key => !present.includes(key.aliasOf ?? key.name)).map(key => option(key, {
    boost: key.isRequired ? 1 : 0,
    apply(view, _, from, to) {
      const insert = hasColon ? key.name : `${key.name}: `;
      const selection = {anchor: from + insert.length};
      view.dispatch({changes: {from, to, insert}, selection, userEvent: 'input.complete'});
      if (!hasColon && language.choices(data, [...path, key.name]).length > 0) startCompletion(view);
    },
  }));
}

/** The components, and the operations that the scenario defines. */
function addresses(data: unknown, withOperations: boolean): Explained[] {
  const components = childOf(data, 'components');
  return keysOf(components).flatMap(name => {
    const about = String(valueAt(components, [name, 'kind']) ?? '');
    const operations = withOperations ? keysOf(valueAt(components, [name, 'on'])) : [];
    return (operations.length > 0 ? operations.map(operation => `${name}.${operation}`) : [name])
      .map(address => ({name: address, about}));
  });
}

function valueOptions(vocabulary: Vocabulary, {data, path}: Place, before: string): Explained[] {
  const {language, contents, question} = vocabulary;
  const key = String(path.findLast(step => typeof step === 'string'));
  if (/["'][^"']*\{$/.test(before)) return keysOf(childOf(data, 'params')).map(name => ({name, about: 'a parameter'}));
  if (path[0] === 'expect') {
    if (before.endsWith('(')) return addresses(data, true);
    return /[-[,] *$/.test(before) && !/\([^)]*$/.test(before) ? [...PERCENTILES, ...contents.measures] : [];
  }
  if (key === 'like') {
    const kind = valueAt(data, [...path.slice(0, -1), 'kind']);
    return contents.products.filter(product => kind === undefined || product.kind === kind);
  }
  if (path[0] === 'answers') return contents.questions;
  if (path[0] === 'entry') return addresses(data, false);
  const choices = language.choices(data, path);
  if (question && key === 'kind' && path.length === 3) return choices.filter(({name}) => question.kinds.includes(name));
  if (choices.length > 0) return choices;
  if (CALLING_KEYS.includes(key)) return [...addresses(data, path[0] !== 'timeline'), ...question?.offers ?? []];
  return path[0] === 'timeline' && contents.address_keys.includes(key) ? addresses(data, false) : [];
}

export function complete(vocabulary: Vocabulary, context: CompletionContext): CompletionResult | null {
  const word = context.matchBefore(/[\w.]*/)!;
  if (word.text === '' && !context.explicit) return null;
  const text = context.state.doc.toString();
  const place = placeAt(text, context.pos);
  if (!place) return null;
  const before = text.slice(context.state.doc.lineAt(context.pos).from, word.from);
  const keys = place.isKey ? keyOptions(vocabulary, place, word.text, /^\w*:/.test(text.slice(context.pos))) : [];
  // A lone word is a value if its place has no keys, as in the list of objectives.
  const isValue = !place.isKey || vocabulary.language.keys(place.data, place.path).length === 0;
  const options = isValue ? valueOptions(vocabulary, place, before).map(one => option(one)) : keys;
  return {from: word.from, options, validFor: /^[\w.]*$/};
}

/** Explains the key at a position, or the key of the value there. `topic` is a word for `napkin help`. */
export function explain(
  {language, contents}: Vocabulary, state: EditorState, position: number): (Explained & {topic: string}) | undefined {
  const word = state.wordAt(position);
  const place = word && placeAt(state.doc.toString(), word.to);
  if (!word || !place) return undefined;
  const text = state.sliceDoc(word.from, word.to);
  const measure = place.path[0] === 'expect' && contents.measures.find(({name}) => name === text);
  if (measure) return {...measure, topic: 'expect'};
  const written = place.isKey ? [...place.path, text] : place.path;
  const isInComponent = written[0] === 'components' && written.length > 1;
  const path = isInComponent && written.length === 2 ? [...written, 'kind'] : written;
  const kind = isInComponent ? valueAt(place.data, [...path.slice(0, 2), 'kind']) : undefined;
  // A name that the user chose has no description; the key above it has one.
  for (let end = path.length; end > (isInComponent ? 2 : 0); --end) {
    const key = language.keys(place.data, path.slice(0, end - 1)).find(({name}) => name === path[end - 1]);
    const ownTopic = contents.help.find(({name}) => name === key?.name)?.name;
    if (key?.about) return {...key, topic: ownTopic ?? String(kind ?? path[0])};
  }
  return undefined;
}
