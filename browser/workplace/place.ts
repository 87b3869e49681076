// Tells which key or value of a scenario is at the cursor, also while the text is incomplete.
import {isMap, isScalar, isSeq, parseDocument} from 'yaml';
import {giveOwnNames, withOwnNames} from './common_names.ts';
import type {Path} from './schema.ts';

export interface Place {
  /** Of the map around a key, or of the value. */
  path: Path;
  isKey: boolean;
  /** The scenario as plain data; all scalars are texts. */
  data: unknown;
}

const CURSOR = '\uE000';  // a letter for private use, which finds the cursor again in the parsed text

function plain(node: unknown): unknown {
  if (isMap(node)) return Object.fromEntries(node.items.map(({key, value}) => [String(plain(key)), plain(value)]));
  if (isSeq(node)) return node.items.map(plain);
  return isScalar(node) ? String(node.value).replace(CURSOR, '') : null;
}

export function dataOf(text: string): unknown {
  return plain(parseDocument(text, {schema: 'failsafe'}).contents);
}

function search(node: unknown, path: Path): Omit<Place, 'data'> | undefined {
  const hasCursor = (scalar: unknown) => isScalar(scalar) && String(scalar.value).includes(CURSOR);
  if (hasCursor(node)) return {path, isKey: false};
  if (isSeq(node)) return node.items.map((item, index) => search(item, [...path, index])).find(Boolean);
  if (!isMap(node)) return undefined;
  return node.items.map(({key, value}) =>
    hasCursor(key) ? {path, isKey: true} : search(value, [...path, String(plain(key))])).find(Boolean);
}

/** Nothing in a comment. A lone word on its line counts as a key. */
export function placeAt(text: string, position: number): Place | undefined {
  const before = text.slice(0, position);
  const after = text.slice(position);
  const isLoneWord = /^ *(- +)*[\w.]*$/.test(before.slice(before.lastIndexOf('\n') + 1)) && /^ *(\n|$)/.test(after);
  const root = parseDocument(before + CURSOR + (isLoneWord ? ':' : '') + after, {schema: 'failsafe'}).contents;
  giveOwnNames(root);
  const found = search(root, []);
  return found && {...found, data: withOwnNames(plain(root))};
}
