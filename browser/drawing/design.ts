// The boxes, arrows and operations of a scenario. They come from its text, so an unfinished design has them too.
import {kindOfProduct, ownOperation, withOwnNames} from '../workplace/common_names.ts';
import type {Files} from '../workplace/program.ts';
import {questionIn} from '../workplace/question_keys.ts';
import {valueAt} from '../workplace/schema.ts';
import type {Path} from '../workplace/schema.ts';
import {expanded, keysIn, textIn, valueOf} from './values.ts';
import type {Keys, Value} from './values.ts';

export interface Part {
  /** With its group or holder: "edge.front". */
  id: string;
  name: string;
  kind: string;
  keys: Keys;
  /** Empty for a part of the question, which an answer cannot change. */
  path: Path;
  group?: string;
  /** The part in whose servers it lives. */
  holder?: Part;
  isInherited?: boolean;
}

export interface Link {
  from: Part;
  /** Missing if the address names no part. */
  to?: Part;
  address: string;
  /** By napkin's own name, also if the address has a common one. */
  operation: string;
  /** Of the address. */
  path: Path;
}

/** The steps of one operation. */
export interface Flow {
  id: string;
  name: string;
  part: Part;
  path: Path;
}

export const USERS = 'the users';
const CALLING_KEYS = ['call', 'calls', 'publish', 'to', 'origin', 'deliver', 'on_connect', 'push', 'write', 'entry'];
const DRAWN_SECTIONS = ['napkin', 'name', 'about', 'answers', 'edition', 'entry', 'lesson', 'components',
  'expect', 'timeline'];

export const isWithin = (path: Path, above: Path) => above.every((step, index) => path[index] === step);

/** Each text below a value with its path. */
export function textsIn(value: Value | undefined, path: Path): [string, Path][] {
  if (typeof value === 'string') return [[value, path]];
  return Object.entries(value ?? {})
    .flatMap(([key, one]) => textsIn(one, [...path, Array.isArray(value) ? Number(key) : key]));
}

function hasKey(value: Value, wanted: string): boolean {
  return Object.entries(keysIn(value)).some(([key, one]) => key === wanted || hasKey(one, wanted));
}

export class Design {
  readonly data: Keys;
  /** Empty unless the scenario is an answer. */
  readonly question: Keys;
  readonly parts: Part[] = [];
  readonly links: Link[];
  readonly flows: Flow[];
  /** The sections of the file that the drawing does not show. */
  readonly undrawn: string[];
  private readonly own: Keys;

  constructor(file: string, files: Files) {
    this.own = withOwnNames(keysIn(valueOf(files[file])));
    this.data = expanded(file, files);
    this.question = questionIn(file, files);
    if (this.data.answers) this.parts.push({id: USERS, name: 'users', kind: 'clients', keys: {}, path: []});
    this.addParts(['components'], {});
    for (const group of Object.keys(keysIn(this.data.groups))) this.addParts(['groups', group, 'components'], {group});
    for (const offer of Object.keys(keysIn(this.question.offers))) {
      const [name] = offer.split('.');
      const kind = textIn(valueAt(this.question, ['components', name, 'kind']));
      if (!this.part(name)) this.parts.push({id: name, name, kind, keys: {}, path: []});
    }
    this.links = this.parts.flatMap(part => this.linksOf(part));
    this.flows = this.parts.flatMap(part => Object.entries(keysIn(part.keys.on)).filter(([, steps]) => steps)
      .map(([name]) => ({id: `${part.id}.${name}`, name, part, path: [...part.path, 'on', name]})));
    this.undrawn = Object.keys(this.own).filter(key => !DRAWN_SECTIONS.includes(key));
  }

  part(id: string): Part | undefined {
    return this.parts.find(part => part.id === id);
  }

  /** The part that a name in a result belongs to, such as "cell[1].api" or "rows.shard[0]". */
  partInResult(name: string): Part | undefined {
    if (valueAt(this.question, ['components', name]) && this.part(name)?.path.length !== 0) {
      return valueAt(this.question, ['components', name, 'arrivals']) ? this.part(USERS) : undefined;
    }
    return this.find(name)?.to ?? this.find(name.replace(/^my_/, ''))?.to;
  }

  /**
   * The service that has the workers of a queue's consumer. A result counts them as a resource of the queue, and
   * `resource` is its name there. Nothing for any other resource, and for a consumer that calls no own service.
   */
  workerOf(component: string, resource: string | null): Part | undefined {
    const [isWorkers, number = '1'] = resource?.match(/^workers(?:_(\d+))?$/) ?? [];
    const queue = isWorkers && this.partInResult(component);
    const link = queue && this.links.find(({path}) => isWithin(path, [...queue.path, 'consumers', Number(number) - 1]));
    return link && link.to?.keys.on ? link.to : undefined;
  }

  /** The part whose box shows a resource of a result. */
  ownerOf({component, resource}: {component: string, resource: string | null}): Part | undefined {
    return this.workerOf(component, resource) ?? this.partInResult(component);
  }

  /** The name by which one part calls another. */
  addressOf(to: Part, from: Part): string {
    return to.holder || to.group === from.group ? to.name : to.id;
  }

  /** The place of a setting as of `--set`. Its first word may be a parameter or a component. */
  pathOf(address: string): Path {
    const steps = address.split(/[.[\]]+/).filter(Boolean).map(step => /^\d+$/.test(step) ? Number(step) : step);
    const top = [[], ['params'], ['components']].find(above => valueAt(this.data, [...above, steps[0]]) != null);
    return [...top ?? [], ...steps];
  }

  /** The parts that a part can reach. */
  targetsOf(from: Part): Part[] {
    return this.parts.filter(to =>
      to !== from && to.id !== USERS && (!to.holder || to.holder === (from.holder ?? from)));
  }

  /** The value of a text that is one parameter; any other text as it is. */
  withParameter(text: string): string {
    return text.replace(/^\{(\w+)\}$/, (all, name: string) => textIn(valueAt(this.data, ['params', name])) || all);
  }

  /** The calls of an operation, in the order of their numbers. */
  callsOf(flow: Flow): Link[] {
    return this.links.filter(link => isWithin(link.path, flow.path));
  }

  /**
   * What the question calls the key, the value and the user of an operation, such as "the long URL".
   * Empty if a step or a consumer calls the operation, because it may send something else.
   */
  termsOf({name, part}: Flow): Map<string, string> {
    const isInner = this.links.some(({to, operation, path}) =>
      to === part && operation === name && ['call', 'publish'].includes(String(path.at(-1))));
    const terms = isInner ? {} : keysIn(valueAt(this.question, ['operations', name, 'terms']));
    return new Map(Object.entries(terms).filter(([, term]) => textIn(term))
      .map(([word, term]) => [word, `the ${textIn(term)}`]));
  }

  /** The links that lead to an operation, its own, and all that they cause. */
  routeOf(flow: Flow): Set<Link> {
    const flowOf = (link: Link) => this.flows.find(one => isWithin(link.path, one.path));
    const leadsTo = (link: Link, part: Part, target?: Flow) =>
      link.to === part && (!target || !link.operation || link.operation === target.name);
    const after = new Set(this.callsOf(flow));
    const before = new Set(this.links.filter(link => leadsTo(link, flow.part, flow)));
    for (const link of after) {
      this.links.filter(next => next.from === link.to && leadsTo(link, next.from, flowOf(next)))
        .forEach(next => after.add(next));
    }
    for (const link of before) {
      const target = flowOf(link);
      this.links.filter(earlier => leadsTo(earlier, link.from, target)).forEach(earlier => before.add(earlier));
    }
    return new Set([...before, ...after]);
  }

  private addParts(above: Path, place: Pick<Part, 'group' | 'holder'>): void {
    for (const [name, keys] of Object.entries(keysIn(valueAt(this.data, above)))) {
      if (keys === null) continue;
      const path = [...above, name];
      const id = [place.holder?.id ?? place.group, name].filter(Boolean).join('.');
      const kind = this.withParameter(textIn(keysIn(keys).kind)) || (kindOfProduct(keysIn(keys).like) ?? '');
      const part = {id, name, kind, keys: keysIn(keys), path, ...place,
        isInherited: place.holder?.isInherited ?? valueAt(this.own, path) === undefined};
      this.parts.push(part);
      this.addParts([...path, 'holds'], {group: place.group, holder: part});
    }
  }

  private find(address: string): {to: Part, operation: string} | undefined {
    const words = address.replace(/\[[^\]]*\]/g, '').split('.');
    const hasRegion = words.length > 2 && valueAt(this.data, ['groups', words[0], 'regions'])
      && valueAt(this.data, ['regions', words[1]]) !== undefined;
    if (hasRegion) words.splice(1, 1);
    for (let count = words.length; count > 0; --count) {
      const to = this.part(words.slice(0, count).join('.'));
      const name = words.slice(count).at(-1) ?? '';
      // A part may define an operation with a common name itself.
      if (to) return {to, operation: hasKey(to.keys, name) ? name : ownOperation(to.kind, name)};
    }
    return undefined;
  }

  private linksOf(from: Part): Link[] {
    const texts = from.id === USERS ? textsIn(this.data.entry, ['entry'])
      : textsIn({...from.keys, holds: null}, from.path);
    return texts.flatMap(([address, path]) => {
      const key = from.id === USERS ? 'entry' : String(path.findLast(step => typeof step === 'string'));
      if (!CALLING_KEYS.includes(key)) return [];
      const name = this.withParameter(address);
      const scope = [(from.holder ?? from).id, from.group].find(one => this.part(`${one}.${name.split(/[.[]/)[0]}`));
      const found = this.find(scope ? `${scope}.${name}` : name);
      // Some kinds use the same keys for CPU times.
      return found || key === 'call' || /^[a-z]\w*\./i.test(name)
        ? [{from, address, path, operation: '', ...found}] : [];
    });
  }
}
