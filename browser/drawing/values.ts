// A scenario as plain values, merged with the files that it extends or includes. All scalars are texts.
import {parseDocument, visit} from 'yaml';
import {withOwnNames} from '../workplace/common_names.ts';
import type {Files} from '../workplace/program.ts';

export type Value = string | null | Value[] | Keys;
export interface Keys {
  [key: string]: Value;
}

const DEPTH_MAX = 20;
const SUBSTITUTIONS_MAX = 500;
const CACHED_MAX = 64;
const cache = new Map<string, Value | undefined>();

export const isKeys = (value: unknown): value is Keys =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
export const keysIn = (value: unknown): Keys => isKeys(value) ? value : {};
export const listIn = (value: unknown): Value[] => Array.isArray(value) ? value : [];
export const textIn = (value: unknown): string => typeof value === 'string' ? value : '';
export const wordsOf = (name: string) => name.replaceAll('_', ' ');

function parsed(text: string): Value | undefined {
  try {
    const document = parseDocument(text, {schema: 'failsafe', logLevel: 'error'});
    visit(document, {Scalar(place, node) {
      if (place !== 'key' && node.type === 'PLAIN' && /^(~|null|)$/.test(String(node.value))) node.value = null;
    }});
    return document.errors.length > 0 ? undefined : JSON.parse(JSON.stringify(document.toJS())) as Value;
  } catch {
    return undefined;  // an alias has no anchor, contains itself, or expands too much
  }
}

/** Undefined if the text is not YAML. Callers share the result, and must not change it. */
export function valueOf(text: string): Value | undefined {
  if (cache.size > CACHED_MAX) cache.clear();
  if (!cache.has(text)) cache.set(text, parsed(text));
  return cache.get(text);
}

/** YAML in one line, in the style of the shipped scenarios. */
export function written(value: Value): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return `[${value.map(written).join(', ')}]`;
  if (isKeys(value)) return `{${Object.entries(value).map(pair => pair.map(written).join(': ')).join(', ')}}`;
  return /^-?[\w$(][\w$%./*+<>=!() -]*(?<! )$/.test(value) && value !== 'null' ? value : JSON.stringify(value);
}

/** A value as the user sees it in a field. */
export const shown = (value?: Value): string => typeof value === 'string' ? value : value ? written(value) : '';

/** The reverse of `shown`. Braces without a colon are a parameter, such as {load}. */
export function typed(text: string): Value | undefined {
  return (/^\s*(\[|\{.*:|\{\s*\})/.test(text) ? valueOf(text) : undefined) ?? (text.trim() || undefined);
}

/** As sim/yaml merges a file over its base, except that a removed key stays as null. */
export function merged(base: Value | undefined, above: Value | undefined): Value {
  if (above === undefined) return base ?? null;
  if (!isKeys(base) || !isKeys(above) || (base.kind && above.kind && base.kind !== above.kind)) return above;
  return {...base, ...Object.fromEntries(Object.entries(above).map(([key, value]) => [key, merged(base[key], value)]))};
}

/** The path among `files` of a file that the file at `path` names. */
export function located(name: string, path: string, files: Files): string {
  const steps = path.split('/').slice(0, -1);
  for (const step of name.split('/')) {
    if (step === '..') steps.pop();
    else if (step !== '.') steps.push(step);
  }
  return Object.hasOwn(files, steps.join('/')) || !name.startsWith('parts/') ? steps.join('/') : name;
}

/** Replaces each text that is one of these parameters, such as "{retry}". */
function substituted(whole: Value, parameters: Keys): Value {
  let left = SUBSTITUTIONS_MAX;
  const within = (value: Value, above: string[]): Value => {
    if (Array.isArray(value)) return value.map(one => within(one, above));
    if (isKeys(value)) return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, within(one, above)]));
    const name = value?.match(/^\{(\w+)\}$/)?.[1];
    return name && Object.hasOwn(parameters, name) && !above.includes(name) && --left > 0
      ? within(parameters[name], [...above, name]) : value;
  };
  return within(whole, []);
}

/** As `resolved`, but a parameter that stands for keys or steps of a component is written out, as an alias is. */
export function expanded(path: string, files: Files): Keys {
  const data = resolved(path, files);
  const {components = null, groups = null, params} = data;
  const compound = Object.entries(keysIn(params)).filter(([, value]) => value && typeof value === 'object');
  const parts = keysIn(withOwnNames(substituted({components, groups}, Object.fromEntries(compound))));
  const whole = {...data, ...parts};
  return withOwnNames(whole, undefined, whole);
}

/** The file at `path` over its bases. A group with `from` also gets the components of that file. */
export function resolved(path: string, files: Files, above: string[] = []): Keys {
  if (above.includes(path) || above.length > DEPTH_MAX) return {};
  const own = keysIn(valueOf(textIn(files[path])));
  const other = (name?: Value) => name ? resolved(located(textIn(name), path, files), files, [...above, path]) : {};
  const groups = Object.entries(keysIn(own.groups)).filter(([, group]) => keysIn(group).from).map(([name, group]) => {
    const {components = {}, params} = other(keysIn(group).from);
    return [name, {components: substituted(components, {...keysIn(params), ...keysIn(keysIn(group).with)})}];
  });
  const base = merged(other(own.extends), groups.length > 0 ? {groups: Object.fromEntries(groups)} : {});
  return keysIn(merged(base, withOwnNames(own, base)));
}
