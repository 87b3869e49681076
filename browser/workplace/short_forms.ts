// Writes out short forms, such as `retries: 3`, by the rules at the end of models/vocabulary.txt. The patterns are
// those of sim/scenario/patterns.cpp, as far as these rules use them.
import {parse} from 'yaml';
import table from '../../models/vocabulary.txt';
import type {Keys, Value} from '../drawing/values.ts';
import {SHORT_FORMS_START} from './rows.ts';
import {childOf} from './schema.ts';

interface Rule {
  in: string;
  match: Keys;
  unless?: string;
  each?: {of: string, match: Value, write: Value};
  write: Keys;
}

/** What a form may refer to outside of its map. */
export interface Scope {
  params?: unknown;
  components?: Map<string, {kind: unknown, operations: string[]}>;
}

export interface LongForm {
  /** The keys of the short form. */
  keys: string[];
  written: Keys;
  /** The whole map, with `written` in the place of `keys`. */
  map: Keys;
}

export const SHORT_FORMS: Rule[] = parse(table.split(SHORT_FORMS_START)[1] ?? '[]', {schema: 'failsafe'});

/** A longer fraction is rounded. */
const DIGITS_MAX = 12;
const VARIABLE = /\{([^{}]+)\}/g;
const OPERATORS: Record<string, (left: number, right: number) => number> = {
  '+': (left, right) => left + right,
  '-': (left, right) => left - right,
  '*': (left, right) => left * right,
  '/': (left, right) => left / right,
};

const isKeys = (value: unknown): value is Keys => typeof value === 'object' && value !== null && !Array.isArray(value);
const isAmong = (word: unknown, names = ''): boolean => names.split('|').includes(word as string);

function numberOf(text: string): number {
  const [, digits, prefix] = text.replaceAll('_', '').match(/^(\d+(?:\.\d+)?(?:e-?\d+)?)([kMGT]?)$/) ?? [];
  return Number((Number(digits) * 1000 ** ['', 'k', 'M', 'G', 'T'].indexOf(prefix)).toPrecision(15));
}

/** Only tells the types apart. The program checks the units. */
const TYPES: Record<string, ((text: string) => boolean) | undefined> = {
  text: text => !text.includes('{'),
  number: text => numberOf(text) >= 0,
  count: text => Number.isInteger(numberOf(text)),
  fraction: text => numberOf(text) < 1,
  rate: text => numberOf(text.match(/^(.*)\/\w+$/)?.[1] ?? '') >= 0,
  duration: text => /^([\d._]+(?!k)[a-zµ]+)+$/.test(text),
};

/** The variables of one attempt to apply a rule. */
class Variables {
  constructor(private readonly scope: Scope, private readonly values = new Map<string, Value>()) {}

  /** The keys that have matched, among which the map may have others. */
  matchSome(pattern: Keys, map: Keys, preferred = ''): string[] | undefined {
    const keys = Object.entries(pattern).map(([names, inner]) => {
      const key = [preferred, ...Object.keys(map)].find(one => isAmong(one, names));
      return key !== undefined && this.match(inner, map[key]) ? key : undefined;
    });
    return keys.every(key => key !== undefined) ? keys : undefined;
  }

  matchEach({of, match, write}: NonNullable<Rule['each']>): boolean {
    const all = this.values.get(of);
    const items = (Array.isArray(all) ? all : []).map(item => {
      const own = new Variables(this.scope, new Map(this.values));
      return own.match(match, item) ? own.filled(write) : undefined;
    });
    this.values.set('entries', Object.assign({}, ...items));
    return items.length > 0 && !items.includes(undefined);
  }

  /** Undefined if a variable is missing, or does not fit its formula. */
  filled(form: Value): Value | undefined {
    if (typeof form === 'string') {
      if (/^\{\w+\}$/.test(form)) return this.values.get(form.slice(1, -1));
      const parts = form.split(VARIABLE).map((part, index) => index % 2 ? this.computed(part) : part);
      return parts.includes(undefined) ? undefined : parts.join('');
    }
    const pairs = Object.entries(form!).map(pair => pair.map(one => this.filled(one)));
    if (pairs.some(pair => pair.includes(undefined))) return undefined;
    return Array.isArray(form) ? pairs.map(([, item]) => item!) : Object.fromEntries(pairs);
  }

  private match(pattern: Value, value: Value): boolean {
    if (Array.isArray(pattern)) {
      return Array.isArray(value) && value.length === pattern.length
        && pattern.every((one, index) => this.match(one, value[index]));
    }
    if (isKeys(pattern)) return isKeys(value) && this.matchSome(pattern, value)?.length === Object.keys(value).length;
    const parts = pattern!.split(VARIABLE);
    if (parts.length === 1) return isAmong(value, pattern!);
    if (pattern === `{${parts[1]}}`) return this.bind(parts[1], value);
    const source = parts.map((part, index) => index % 2 ? '(.+?)' : part.replace(/\W/g, '\\$&')).join('');
    const found = typeof value === 'string' ? value.match(`^${source}$`) : null;
    return found?.slice(1).every((text, index) => this.bind(parts[2 * index + 1], text.trim())) ?? false;
  }

  /** A parameter has the type of its value, and stays a parameter in the long form. */
  private bind(variable: string, value: Value): boolean {
    const [name, type] = variable.split(':');
    this.values.set(name, value);
    if (!type || value === null) return value !== null;
    if (typeof value !== 'string') return type === (Array.isArray(value) ? 'list' : 'map');
    const text = value.replace(VARIABLE, (all, parameter: string) => {
      const given = childOf(this.scope.params, parameter);
      return typeof given === 'string' ? given : all;
    });
    if (TYPES[type]) return TYPES[type](text);
    const component = this.scope.components?.get(text);
    const calls = component?.operations.map(operation => `${text}.${operation}`) ?? [];
    this.values.set(name, text);
    if (calls.length > 0) this.values.set(`${name}_operations`, calls);
    return isAmong(component?.kind, type);
  }

  /** A variable, or one operation such as `n + 1`. With a parameter in it, the result is a formula again. */
  private computed(formula: string): string | undefined {
    const words = formula.split(' ').map(word => /^[a-z]/.test(word) ? this.values.get(word) : word);
    if (!words.every(word => typeof word === 'string')) return undefined;
    const [left, operator, right] = words;
    if (words.length === 1) return left;
    if (words.length !== 3) return undefined;
    if ((left + right).includes('{')) return `{${words.join(' ').replace(VARIABLE, '$1')}}`;
    const result = OPERATORS[operator](numberOf(left), numberOf(right));
    if (!Number.isFinite(result)) return undefined;
    const exact = Number(result.toPrecision(15));
    return String(Number.isInteger(exact) || String(exact).length <= DIGITS_MAX ? exact : Number(exact.toPrecision(6)));
  }
}

/** Merges maps. Undefined if both have another value for one key. */
function united(first: Value | undefined, second: Value): Value | undefined {
  if (!isKeys(first) || !isKeys(second)) return first === undefined || first === second ? second : undefined;
  const pairs = Object.entries(second).map(([key, one]) => [key, united(childOf(first, key) as Value, one)]);
  return pairs.some(([, one]) => one === undefined) ? undefined : {...first, ...Object.fromEntries(pairs)};
}

function byRule(rule: Rule, map: Keys, key: string, scope: Scope): LongForm | undefined {
  if (rule.unless && Object.keys(map).some(one => isAmong(one, rule.unless))) return undefined;
  const variables = new Variables(scope);
  const keys = variables.matchSome(rule.match, map, key);
  if (!keys || (rule.each && !variables.matchEach(rule.each))) return undefined;
  const written = variables.filled(rule.write) as Keys | undefined;
  const others = Object.entries(map).filter(([one]) => !keys.includes(one));
  const whole = written && united(Object.fromEntries(others), written) as Keys | undefined;
  if (!written || !whole) return undefined;
  const order = Object.keys(map).flatMap(one => one === key ? Object.keys(written) : keys.includes(one) ? [] : [one]);
  return {keys, written, map: Object.fromEntries(order.map(one => [one, whole[one]]))};
}

/** By each name of the first key of their pattern, because each key of a scenario is looked up. */
const RULES_BY_KEY = new Map<string, Rule[]>();
for (const rule of SHORT_FORMS) {
  for (const key of Object.keys(rule.match)[0].split('|')) {
    RULES_BY_KEY.set(key, [...RULES_BY_KEY.get(key) ?? [], rule]);
  }
}

function rulesFor(key: string, places: string[]): Rule[] {
  return (RULES_BY_KEY.get(key) ?? []).filter(rule => rule.in.split(' ').some(place => places.includes(place)));
}

/** Writes out the first short form among the keys of a map. `places` are the names of the map as in `in` of a rule. */
export function longFormOf(map: Keys, places: string[], scope: Scope = {}): LongForm | undefined {
  for (const key of Object.keys(map)) {
    for (const rule of rulesFor(key, places)) {
      const form = byRule(rule, map, key, scope);
      if (form) return form;
    }
  }
  return undefined;
}

/** `map` with a null for each key of `written` that only the base has. A nested map keeps its further keys. */
function withNullsFor(written: Keys, map: Keys, base: unknown): Keys {
  const result = {...map};
  for (const [key, inner] of Object.entries(written)) {
    const [own, before] = [childOf(map, key), childOf(base, key)];
    if (isKeys(inner) && isKeys(before)
      && (own === undefined ? Object.keys(before).some(one => !Object.hasOwn(inner, one)) : isKeys(own))) {
      result[key] = withNullsFor(inner, isKeys(own) ? own : {}, before);
    } else if (own === undefined && before !== undefined) {
      result[key] = null;
    }
  }
  return result;
}

/** In a map above a base, null for a short form removes the keys of its long form. */
export function withLongRemovals(map: Keys, places: string[], base: unknown): Keys {
  let result = map;
  for (const key of Object.keys(map)) {
    if (map[key] !== null || !isKeys(base) || Object.hasOwn(base, key)) continue;
    const rule = rulesFor(key, places).find(({write}) => !Object.hasOwn(write, key));
    if (!rule) continue;
    const others = Object.entries(result).filter(([one]) => one !== key);
    const written = Object.entries(rule.write).filter(([one]) => !Object.hasOwn(rule.match, one));
    if (written.length > 0) result = withNullsFor(Object.fromEntries(written), Object.fromEntries(others), base);
  }
  return result;
}
