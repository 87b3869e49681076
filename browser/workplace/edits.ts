// Changes that the page makes in the text of a scenario. Each touches as few letters as possible, so that comments and
// layout stay.
import {isMap, isNode, isScalar, isSeq, parseDocument} from 'yaml';
import type {Node, Pair, YAMLMap, YAMLSeq} from 'yaml';
import {giveOwnNames, shortFormsIn} from './common_names.ts';
import type {Files} from './program.ts';
import {valueAt} from './schema.ts';

export interface Edit {
  from: number;
  to?: number;
  insert: string;
}

export interface Parameter {
  name: string;
  value: string;
  from: number;
  to: number;
}

function rootOf(text: string): YAMLMap | undefined {
  const {contents, errors} = parseDocument(text, {schema: 'failsafe'});
  giveOwnNames(contents);
  return errors.length === 0 && isMap(contents) ? contents : undefined;
}

export function pairOf(map: YAMLMap, key: string): Pair | undefined {
  return map.items.find(pair => isScalar(pair.key) && pair.key.value === key);
}

/** The position after the last letter of a node, without the comments behind it. */
export function endOf(node: unknown): number {
  if ((isMap(node) || isSeq(node)) && !node.flow && node.items.length > 0) {
    return isMap(node) ? endOfPair(node.items.at(-1)!) : endOf(node.items.at(-1));
  }
  return (node as Node).range![1];
}

export function endOfPair(pair: Pair): number {
  return endOf(pair.value ?? pair.key);
}

export function endOfLine(text: string, position: number): number {
  const end = text.indexOf('\n', text[position - 1] === '\n' ? position - 1 : position);
  return end < 0 ? text.length : end;
}

/**
 * The indentation of a new line. It continues the map or list above it. It is deeper below a key without a value, below
 * the `|` of a block, and below a line that opens a block in Lua.
 */
export function indentBelow(line: string): number {
  const [, spaces, dash, rest] = line.replace(/\s+#.*/, '').match(/^( *)((?:- +)*)(.*?) *$/)!;
  const key = spaces.length + dash.length;
  const opensLua = /^ *((if|elseif) .* then|(for|while) .* do|else|repeat|(local )?function .*\)) *$/.test(line);
  if (opensLua || /([:[{]|: [|>][+-]?)$/.test(rest)) return key + 2;
  return /^[\w.]+: /.test(rest) ? key : spaces.length;
}

/** Adds an item to a list, or a key with its value to a map. */
export function appended(text: string, parent: YAMLMap | YAMLSeq, item: string): Edit {
  const start = parent.range![0];
  if (parent.flow) {
    if (parent.items.length === 0) return {from: start + 1, insert: item};
    return {from: isMap(parent) ? endOfPair(parent.items.at(-1)!) : endOf(parent.items.at(-1)), insert: `, ${item}`};
  }
  const indent = ' '.repeat(start - text.lastIndexOf('\n', start - 1) - 1);
  return {from: endOfLine(text, endOf(parent)), insert: `\n${indent}${isSeq(parent) ? '- ' : ''}${item}`};
}

function parameterOf(name: string, node: unknown): Parameter[] {
  return isScalar(node) && node.type === 'PLAIN'
    ? [{name, value: String(node.value), from: node.range![0], to: node.range![1]}] : [];
}

/** A short form such as `rps: 100` also takes a rate in the place of its value. */
function loadOf(name: string, component: YAMLMap): Parameter[] {
  const rateIn = (data: unknown) => valueAt(data, ['arrivals', 'poisson']);
  const form = shortFormsIn(component.toJSON()).find(({path, written}) => path.length === 0 && rateIn(written));
  if (!form) return parameterOf(name, component.getIn(['arrivals', 'poisson'], true));
  return parameterOf(name, component.get(form.keys[0], true)).map(one => ({...one, value: String(rateIn(form.map))}));
}

/** The parameters with a single value, and the rates of arrivals that are written without a parameter. */
export function parametersOf(text: string): Parameter[] | undefined {
  const root = rootOf(text);
  const pairsOf = (map: unknown) => isMap(map) ? map.items : [];
  return root && [...pairsOf(root.get('params', true)).flatMap(({key, value}) => parameterOf(String(key), value)),
    ...pairsOf(root.get('components', true)).flatMap(({key, value}) =>
      isMap(value) ? loadOf(`load of ${String(key)}`, value) : [])];
}

/** Replaces the value of a key with a script: as a literal block, or in quotes between braces. */
function scriptEdit(text: string, parent: YAMLMap, old: Node, script: string): Edit {
  const [from, to] = old.range!;
  if (parent.flow) return {from, to, insert: JSON.stringify(script)};
  const start = parent.range![0];
  const indent = ' '.repeat(start - text.lastIndexOf('\n', start - 1) + 1);
  return {from, to: endOfLine(text, to), insert: `|\n${script.trimEnd().replace(/^(?=.)/gm, indent)}`};
}

/**
 * Writes a setting as of `--set`, such as `web.on.page[0].retry.budget=10%`. Only its last key may be new. If it names
 * the script of a lesson among `files`, the text gets the script itself, so that the user can edit it.
 */
export function settingEdit(text: string, setting: string, files: Files = {}): Edit | undefined {
  const [, address, value] = setting.match(/^(.*?)=(.*)$/s) ?? [];
  const steps = address?.split(/[.[\]]+/).filter(Boolean) ?? [];
  const root = rootOf(text);
  const top = [[], ['params'], ['components']].find(above => root?.hasIn([...above, steps[0]]));
  if (!root || !top) return undefined;
  const path = [...top, ...steps];
  const [old, parent] = [path, path.slice(0, -1)].map(one => root.getIn(one, true));
  const script = path.at(-1) === 'script' && files[`lessons/${value}`];
  if (script) return isNode(old) && isMap(parent) ? scriptEdit(text, parent, old, script) : undefined;
  if (isNode(old)) {
    const isBlock = (isMap(old) || isSeq(old)) && !old.flow;
    return {from: old.range![0], to: isBlock ? endOf(old) : old.range![1], insert: value};
  }
  return isMap(parent) ? appended(text, parent, `${path.at(-1)}: ${value}`) : undefined;
}

/** The lines of the timeline that a scenario gets from the one that it extends; undefined if they cannot be copied. */
function inheritedEvents(text: string, path: string, files: Files, depth = 0): string[] | undefined {
  const root = rootOf(text);
  if (!root || depth > 20) return undefined;
  const timeline = root.get('timeline', true);
  if (isSeq(timeline)) {
    return timeline.items.map(item => (item as YAMLMap).flow
      ? text.slice((item as Node).range![0], endOf(item)).replace(/\s*\n\s*/g, ' ')
      : JSON.stringify(item));
  }
  if (root.has('timeline')) return undefined;
  if (!root.has('extends')) return [];
  const base = decodeURIComponent(new URL(String(root.get('extends')), `file:///${path}`).pathname.slice(1));
  return base in files ? inheritedEvents(files[base], base, files, depth + 1) : undefined;
}

/**
 * Adds an event to the timeline. A list replaces that of an extended scenario, so a new list repeats the inherited
 * events. `path` is that of the scenario among `files`.
 */
export function eventEdit(text: string, event: string, path: string, files: Files): Edit | undefined {
  const root = rootOf(text);
  if (!root) return undefined;
  const timeline = pairOf(root, 'timeline');
  if (isSeq(timeline?.value)) return appended(text, timeline.value, event);
  if (timeline) {
    const isEmpty = !root.flow && !String(timeline.value ?? '');
    return isEmpty ? {from: endOfLine(text, endOf(timeline.key)), insert: `\n  - ${event}`} : undefined;
  }
  const events = inheritedEvents(text, path, files)?.concat(event);
  if (!events) return undefined;
  if (root.flow) return appended(text, root, `timeline: [${events.join(', ')}]`);
  const above = pairOf(root, 'run') ?? root.items.at(-1)!;
  return {from: endOfLine(text, endOfPair(above)), insert: ['\n\ntimeline:', ...events].join('\n  - ')};
}
