// Changes single values in the text of a scenario. All other letters stay, and with them comments, order and layout.
import {Lexer, isCollection, isMap, isPair, isScalar, isSeq, parseDocument} from 'yaml';
import type {Node, Pair, YAMLMap, YAMLSeq} from 'yaml';
import {giveOwnNames, shortFormsIn, withOwnNames} from '../workplace/common_names.ts';
import type {PlacedForm} from '../workplace/common_names.ts';
import {appended, endOf, endOfLine, endOfPair, pairOf} from '../workplace/edits.ts';
import type {Edit} from '../workplace/edits.ts';
import type {Files} from '../workplace/program.ts';
import {valueAt} from '../workplace/schema.ts';
import type {Path} from '../workplace/schema.ts';
import {Design, isWithin} from './design.ts';
import {expanded, isKeys, keysIn, listIn, resolved, valueOf, written} from './values.ts';
import type {Keys, Value} from './values.ts';

/** A change that only the text can make. The message is for the user. */
export class Refusal extends Error {}

const startOf = (item: unknown) => ((isPair(item) ? item.key : item) as Node).range![0];
const endOfItem = (item: unknown) => isPair(item) ? endOfPair(item) : endOf(item);
const indented = (lines: string, indent: string) => lines.replace(/^(?=.)/gm, indent);

/** A copy with another value at `path`, or without it. */
function changed(whole: unknown, [step, ...rest]: Path, value?: Value): Value | undefined {
  if (step === undefined) return value;
  if (typeof whole === 'string') throw new Refusal(`The drawing cannot look into ${whole}. Change it in the YAML.`);
  const inner = changed(valueAt(whole, [step]), rest, value);
  if (typeof step === 'number') return listIn(whole).toSpliced(step, 1, ...inner === undefined ? [] : [inner]);
  const pairs = Object.entries({...keysIn(whole), [step]: inner});
  return Object.fromEntries(pairs.filter(([, one]) => one !== undefined)) as Keys;
}

/** What follows the colon of a key. Components and steps get one line each. */
function block(path: Path, value: Value, indent: string): string {
  const inner = `${indent}  `;
  if (path.at(-2) === 'on' && listIn(value).length > 0) {
    return listIn(value).map(item => `\n${inner}- ${written(item)}`).join('');
  }
  const pairs = Object.entries(keysIn(value));
  const isTall = ['components', 'on'].includes(String(path.at(-1))) || keysIn(value).on;
  return isTall && pairs.length > 0
    ? pairs.map(([key, one]) => `\n${inner}${written(key)}:${block([...path, key], one, inner)}`).join('')
    : ` ${written(value)}`;
}

export class Draft {
  private parsed?: {text: string, root: unknown};

  /** `file` is the path of the scenario among `files`. */
  constructor(public text: string, private readonly file: string, private readonly files: Files) {}

  get design(): Design {
    return new Design(this.file, {...this.files, [this.file]: this.text});
  }

  /** The value that applies, also if it comes from another file. */
  get(path: Path): Value | undefined {
    return valueAt(expanded(this.file, {...this.files, [this.file]: this.text}), path) as Value | undefined;
  }

  /** An inherited value is overridden. An alias, a parameter or an inherited list is copied first. */
  set(path: Path, value: Value): void {
    this.writeOut(path);
    this.put(path, value);
  }

  /** Puts a value into a list, by default at its end. */
  insert(path: Path, value: Value, index = listIn(this.get(path)).length): void {
    this.writeOut(path);
    const list = this.nodeAt(path);
    if (!isSeq(list) || list.items.length === 0) {
      if (typeof this.get(path) === 'string') throw new Refusal('This list is a parameter. Change it in the YAML.');
      return this.set(path, listIn(this.get(path)).toSpliced(index, 0, value));
    }
    if (index >= list.items.length) return this.apply(appended(this.text, list, written(value)));
    if (list.flow) return this.apply({from: startOf(list.items[index]), insert: `${written(value)}, `});
    const line = `${this.indentAt(startOf(list))}- ${written(value)}\n`;
    const from = index === 0 ? this.lineStart(startOf(list)) : this.linesOf(list, index - 1).to + 1;
    this.apply({from, insert: line});
  }

  /** An inherited key becomes null, which removes it. */
  remove(path: Path): void {
    this.writeOut(path);
    const [above, step] = [path.slice(0, -1), path.at(-1)!];
    const parent = this.nodeAt(above);
    if (this.get(path) == null) return;
    if (isCollection(parent) && parent.has(step)) {
      if (parent.items.length === 1) this.replace(above, isMap(parent) ? {} : []);
      else this.cut(parent, isMap(parent) ? parent.items.indexOf(pairOf(parent, String(step))!) : Number(step));
    } else if (path.some(one => typeof one === 'number') || !isMap(this.nearest(path).node)) {
      this.set(above, changed(this.get(above), [step])!);
    }
    if (typeof step === 'string' && this.get(path) != null) this.set(path, null);
  }

  /**
   * Moves a key into another map, with the comments in and directly above its lines. Between blocks, the lines stay as
   * they are. Otherwise the comments come before the new place. `extent` is `path`, or a key that has nothing else.
   */
  move(path: Path, target: Path, extent = path): void {
    const parent = this.nodeAt(path.slice(0, -1));
    const source = isMap(parent) && !parent.flow ? path : extent;
    const {above, from, to} = this.rangeOf(source);
    const lines = this.text.slice(above, to);
    const own = valueAt(valueOf(lines), path.slice(-1)) as Value | undefined;
    const whole = valueAt(resolved(this.file, {...this.files, [this.file]: this.text}), path) as Value | undefined;
    this.apply({from: above, to: from, insert: ''});
    const {node, depth} = this.nearest(target);
    if (isMap(node) && !node.flow && own && whole && written(withOwnNames(own)) === written(whole)) {
      const bare = lines.replace(new RegExp(`^ {0,${lines.search(/\S/)}}`, 'gm'), '');
      const nested = target.slice(depth, -1)
        .reduceRight<string>((inner, key) => `${written(String(key))}:\n${indented(inner, '  ')}`, bare);
      this.apply(appended(this.text, node, indented(nested, this.indentAt(startOf(node))).trimStart()));
    } else {
      this.set(target, this.get(path)!);
      this.keepComments(lines, target);
    }
    this.remove(extent);
  }

  /** Exchanges an item of a list with the next one. The comments in their lines move with them. */
  swap(path: Path, index: number): void {
    this.writeOut(path);
    if (!isSeq(this.nodeAt(path))) this.set(path, this.get(path)!);
    const list = this.nodeAt(path) as YAMLSeq;
    const [one, next] = [index, index + 1].map(at =>
      list.flow ? {from: startOf(list.items[at]), to: endOf(list.items[at])} : this.linesOf(list, at));
    const parts = [[next.from, next.to], [one.to, next.from], [one.from, one.to]];
    this.apply({from: one.from, to: next.to, insert: parts.map(range => this.text.slice(...range)).join('')});
  }

  rename(path: Path, name: string): void {
    const parent = this.nodeAt(path.slice(0, -1));
    const key = isMap(parent) && pairOf(parent, String(path.at(-1)))?.key;
    if (key) this.apply({from: startOf(key), to: endOf(key), insert: written(name)});
    if (this.get(path) != null) throw new Refusal('This name comes from another file or an alias. Change it there.');
  }

  /**
   * Writes out the short forms on the way to `path`, so that the text has the keys that `get` finds there. The other
   * forms stay, unless the kind or the product changes, because their meaning depends on it.
   */
  writeOut(path: Path): void {
    const isInTheWay = ({path: above, keys, written: long}: PlacedForm) => {
      const [step, map] = [String(path[above.length]), this.nodeAt(above)];
      return isWithin(path, above) && isMap(map) && keys.every(key => map.has(key))
        && (['kind', 'like'].includes(step) || keys.includes(step) || Object.hasOwn(long, step));
    };
    const form = shortFormsIn(valueOf(this.text), this.get([])).find(isInTheWay);
    if (!form) return;
    this.replaceForm(form);
    this.writeOut(path);
  }

  /** Where the text has this path, or the nearest one above it. */
  positionOf(path: Path): number {
    const {depth} = this.nearest(path);
    const parent = this.nodeAt(path.slice(0, depth - 1));
    if (depth === 0 || !isCollection(parent)) return 0;
    return startOf(isMap(parent) ? pairOf(parent, String(path[depth - 1])) : parent.items[Number(path[depth - 1])]);
  }

  /** The path of the innermost key or item at a position of the text. */
  pathAt(position: number): Path {
    const below = (node: unknown): Path => {
      const items: unknown[] = isCollection(node) ? node.items : [];
      const index = items.findLastIndex(item => startOf(item) <= position);
      const item = items[index];
      return index < 0 ? [] : isPair(item) ? [String(item.key), ...below(item.value)] : [index, ...below(item)];
    };
    return below(this.nodeAt([]));
  }

  private put(path: Path, value: Value): void {
    const {node, depth} = this.nearest(path);
    const here = path.slice(0, depth);
    if (depth === path.length || !isMap(node)) {
      return this.replace(here, changed(this.get(here), path.slice(depth), value)!);
    }
    // A key merges only with an inherited map.
    const inherited = resolved(this.file, {...this.files, [this.file]: this.text});
    const list = path.findIndex((step, index) => index > depth
      && (typeof step === 'number' || typeof valueAt(inherited, path.slice(0, index)) === 'string'));
    const end = list < 0 ? path.length : list;
    const whole = changed(this.get(path.slice(0, end)), path.slice(end), value);
    const inner = changed({}, path.slice(depth + 1, end), whole)!;
    const key = String(path[depth]);
    if (node.items.length === 0 && depth > 0) return this.replace(here, {[key]: inner});
    const rest = node.flow ? ` ${written(inner)}` : block([...here, key], inner, this.indentAt(startOf(node)));
    this.apply(appended(this.text, node, `${written(key)}:${rest}`));
  }

  /** A new key takes the place of an old one. A map that is there already gets the further keys. */
  private replaceForm({path, keys, written: long}: PlacedForm): void {
    const map = () => this.nodeAt(path) as YAMLMap;
    const spare = keys.filter(key => !Object.hasOwn(long, key));
    const add = (place: Path, value: Value): void => isKeys(value) && this.nodeAt(place)
      ? Object.entries(value).forEach(([key, one]) => add([...place, key], one)) : this.put(place, value);
    for (const [key, value] of Object.entries(long)) {
      const old = keys.includes(key) ? key : map().has(key) ? undefined : spare.shift();
      if (old === undefined) {
        add([...path, key], value);
        continue;
      }
      const pair = pairOf(map(), old)!;
      const lines = this.text.slice(startOf(pair.value), endOfPair(pair)).trimEnd();
      if (old !== key) this.apply({from: startOf(pair), to: endOf(pair.key), insert: key});
      this.replace([...path, key], value);
      this.keepComments(lines, [...path, key]);
    }
    for (const key of spare) this.cut(map(), map().items.indexOf(pairOf(map(), key)!));
  }

  /** Puts the comments of some former lines above the line of `path`. */
  private keepComments(lines: string, path: Path): void {
    const start = this.lineStart(this.positionOf(path));
    const comments = [...new Lexer().lex(lines)].filter(token => /^#.*$/.test(token)).map(one => `${one}\n`);
    this.apply({from: start, insert: indented(comments.join(''), this.text.slice(start).match(/^ */)![0])});
  }

  private nearest(path: Path): {node: unknown, depth: number} {
    if (this.parsed?.text !== this.text) {
      this.parsed = {text: this.text, root: parseDocument(this.text, {schema: 'failsafe'}).contents};
      giveOwnNames(this.parsed.root, resolved(this.file, {...this.files, [this.file]: this.text}));
    }
    let node = this.parsed.root;
    let depth = 0;
    for (; depth < path.length && isCollection(node) && node.has(path[depth]); ++depth) {
      node = node.get(path[depth], true);
    }
    return {node, depth};
  }

  private nodeAt(path: Path): unknown {
    const {node, depth} = this.nearest(path);
    return depth === path.length ? node : undefined;
  }

  private replace(path: Path, value: Value): void {
    const [node, parent] = [this.nodeAt(path) as Node | undefined, this.nodeAt(path.slice(0, -1))];
    if (!node) throw new Refusal('A key has no value. Complete it in the YAML.');
    const to = this.text.slice(0, endOf(node)).trimEnd().length;
    const isEmpty = isCollection(node) ? node.items.length === 0 : isScalar(node) && node.value === '';
    if (!isMap(parent) || node.anchor || !(isEmpty || (isCollection(node) && !node.flow))) {
      return this.apply({from: startOf(node), to, insert: written(value)});
    }
    const {key} = pairOf(parent, String(path.at(-1))) as Pair;
    const from = this.text.indexOf(':', endOf(key)) + 1;
    const insert = parent.flow ? ` ${written(value)}` : block(path, value, this.indentAt(startOf(key)));
    const comments = this.text.slice(from, startOf(node)).trimEnd();
    this.apply({from, to, insert: insert.startsWith('\n') ? comments + insert : insert + comments});
  }

  private cut(parent: YAMLMap | YAMLSeq, index: number): void {
    const [before, item, next] = [-1, 0, 1].map(offset => parent.items[index + offset]);
    const sharesLine = isMap(parent) && this.text.slice(this.lineStart(startOf(item)), startOf(item)).trim() !== '';
    if (!parent.flow && !sharesLine) {
      const {from, to} = this.linesOf(parent, index);
      return this.apply({from, to: to + 1, insert: ''});
    }
    const gap = next ? this.text.slice(endOfItem(item), startOf(next))
      : this.text.slice(endOfItem(before), startOf(item));
    this.apply({from: next ? startOf(item) : endOfItem(before), to: next ? startOf(next) : endOfItem(item),
      insert: gap.includes('#') ? gap.replace(/^\s*,/, '') : ''});
  }

  /** A key with its value; empty if the text lacks it. In a block, the comments before it begin at `above`. */
  private rangeOf(path: Path): {above: number, from: number, to: number} {
    const parent = this.nodeAt(path.slice(0, -1));
    const pair = isMap(parent) && pairOf(parent, String(path.at(-1)));
    if (!isMap(parent) || !pair) return {above: 0, from: 0, to: 0};
    if (parent.flow) return {above: startOf(pair), from: startOf(pair), to: endOfPair(pair)};
    const {from, to} = this.linesOf(parent, parent.items.indexOf(pair));
    const comment = `${this.indentAt(startOf(pair))}#`;
    let above = from;
    while (above > 0 && this.text.startsWith(comment, this.lineStart(above - 1))) above = this.lineStart(above - 1);
    return {above, from, to};
  }

  /** The whole lines of an item in a block, without the last line break. */
  private linesOf(parent: YAMLMap | YAMLSeq, index: number): {from: number, to: number} {
    const item = parent.items[index];
    const start = isSeq(parent) ? this.text.lastIndexOf('-', startOf(item) - 1) : startOf(item);
    return {from: this.lineStart(start), to: endOfLine(this.text, endOfItem(item))};
  }

  private lineStart(position: number): number {
    return this.text.slice(0, position).lastIndexOf('\n') + 1;
  }

  private indentAt(position: number): string {
    return ' '.repeat(position - this.lineStart(position));
  }

  private apply({from, to = from, insert}: Edit): void {
    const text = this.text.slice(0, from) + insert + this.text.slice(to);
    if (!isKeys(valueOf(text))) {
      throw new Refusal('This change would break the file, for example an alias in it. Make it in the YAML.');
    }
    this.text = text;
  }
}

/** The text with the long form of a setting as of `--set`, for `settingEdit`. Unchanged if that would break it. */
export function withLongForm(text: string, setting: string, file: string, files: Files): string {
  const draft = new Draft(text, file, files);
  try {
    draft.writeOut(draft.design.pathOf(setting.split('=')[0]));
    return draft.text;
  } catch (error) {
    if (error instanceof Refusal) return text;
    throw error;
  }
}
