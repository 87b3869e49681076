// What a new arrow may mean, such as "read here on a miss". The calls that its source already makes decide.
import {shapeOf} from '../report/shapes.ts';
import {valueAt} from '../workplace/schema.ts';
import type {Language, Path} from '../workplace/schema.ts';
import {accessOf, operationsThat} from './accesses.ts';
import type {Access} from './accesses.ts';
import {FIRST_OPERATION, addStep, connect, operationsOf, outletOf, removePart, takesAll} from './actions.ts';
import {deliveryMeanings} from './deliveries.ts';
import {USERS, isWithin} from './design.ts';
import type {Design, Flow, Link, Part} from './design.ts';
import type {Draft} from './draft.ts';
import {indexOfReply} from './replies.ts';
import {keysIn, textIn} from './values.ts';
import type {Keys, Value} from './values.ts';

export interface Meaning {
  label: string;
  /** The operation that gets the call. */
  flow?: Flow;
  /** The address, if the meaning is one call without a condition. */
  call?: string;
  /** Why the picture gets other arrows than the drawn one. */
  note?: string;
  apply(draft: Draft): void;
}

/** An arrow to draw. `flow` is the operation that the user looks at. */
export interface Wish {
  design: Design;
  language: Language;
  from: Part;
  to: Part;
  flow?: Flow;
}

/** A step of the source that calls another part. */
interface Call {
  link: Link;
  flow: Flow;
  path: Path;
  step: Keys;
}

/** A longer menu offers plain calls only for one operation of the source. */
const CALLS_MAX = 9;

export const isCache = (part?: Part) => Boolean(part) && shapeOf(part!.kind) === 'pill';
const stepOf = (keys: Record<string, Value | undefined>) =>
  Object.fromEntries(Object.entries(keys).filter(([, value]) => value != null)) as Keys;

export const isSecondChoice = ({path}: Link) => path.includes('not_found') || path.includes('otherwise');

function callsOf({design, from}: Pick<Wish, 'design' | 'from'>): Call[] {
  return design.flows.filter(({part}) => part === from).flatMap(flow => design.callsOf(flow)
    .filter(link => link.to && link.path.at(-1) === 'call').map(link =>
      ({link, flow, path: link.path.slice(0, -1), step: keysIn(valueAt(design.data, link.path.slice(0, -1)))})));
}

/** The address of the operation `same` if the target has it, or else of its usual one for this access. */
function addressFor({design, language, from, to}: Wish, access?: Access, same = ''): string | undefined {
  const known = operationsOf(design, language, to);
  const operation = [same, ...access ? operationsThat(access, to.kind) : []].find(name => known.includes(name));
  return operation && `${design.addressOf(to, from)}.${operation}`;
}

/** A cache in the memory of its caller cannot fail alone. */
const needsFallback = (cache: Part, step: Keys) => !cache.holder && !(step.otherwise ?? step.on ?? step.ignore_failure);

/** After a miss, the step reads the store and fills the cache. It also reads the store if the cache fails. */
function readBehind(draft: Draft, path: Path, cache: Part, read: Keys, put: string): void {
  draft.set([...path, 'not_found'], [read, stepOf({call: put, key: read.key, value: read.as})]);
  if (needsFallback(cache, keysIn(draft.get(path)))) draft.set([...path, 'otherwise'], [read]);
}

/** For each cache whose failure fails the requests of a part, although the part reads a store after a miss. */
export function fallbacksOf(design: Design, from: Part): (Meaning & {cache: Part, store: Part})[] {
  const calls = callsOf({design, from});
  return calls.filter(({link, step}) => isCache(link.to) && accessOf(link) === 'read' && needsFallback(link.to!, step))
    .flatMap(({link, flow, path}) => {
      const read = calls.find(other => isWithin(other.path, [...path, 'not_found']) && other.link.to !== link.to
        && accessOf(other.link) === 'read');
      return !read ? [] : {flow, cache: link.to!, store: read.link.to!,
        label: `Read ${read.link.to!.name} if ${link.to!.name} fails in ${flow.name}`,
        apply: (draft: Draft) => draft.set([...path, 'otherwise'], [read.step])};
    });
}

/** The target is a store, and the source uses a cache that has nothing behind it. */
function behindCache(wish: Wish): Meaning[] {
  const {design, from, to} = wish;
  const [read, write] = [addressFor(wish, 'read'), addressFor(wish, 'write')];
  const calls = callsOf(wish);
  const cached = (access: Access) => calls.filter(({link, flow, step}) => isCache(link.to) && !isCache(to)
    && !link.to!.keys.behind && accessOf(link) === access && !step.keys && !isSecondChoice(link)
    && !calls.some(other => other.flow === flow && other.link.to === to));
  const stores = (write ? cached('write') : []).map(({flow, path, step}): Meaning => ({flow,
    label: `Store ${design.termsOf(flow).get(textIn(step.value)) ?? 'the value'} here in ${flow.name}`,
    apply: draft => draft.insert(path.slice(0, -1), stepOf({call: write, key: step.key, value: step.value}),
      Number(path.at(-1)))}));
  const misses = (read ? cached('read') : []).map(({link, flow, path, step}): Meaning => ({flow,
    label: `Read here on a miss of ${link.to!.name} in ${flow.name}`,
    apply: draft => readBehind(draft, path, link.to!,
      stepOf({call: read, key: step.key, as: step.as, not_found: step.not_found}),
      addressFor({...wish, to: link.to!}, 'write') ?? `${design.addressOf(link.to!, from)}.put`)}));
  if (stores.length === 0 || misses.length === 0) return [...misses, ...stores];
  // A new step moves those behind it, so the last change comes first.
  return [{label: 'Store here, and read here on a miss', flow: misses[0].flow,
    apply: draft => [...misses, ...stores.toReversed()].forEach(one => one.apply(draft))}, ...stores, ...misses];
}

/** The target is a cache, and the source reads a store. */
export function beforeStore(wish: Wish): (Meaning & {store: Part})[] {
  const [get, put] = [addressFor(wish, 'read'), addressFor(wish, 'write')];
  if (!isCache(wish.to) || !get || !put) return [];
  return callsOf(wish).filter(({link, step}) => !isCache(link.to) && accessOf(link) === 'read' && !step.keys
    && !isSecondChoice(link)).map(({link, flow, path, step}) => ({flow, store: link.to!,
    label: `Look here first in ${flow.name}, and read ${link.to!.name} on a miss`,
    apply(draft: Draft) {
      draft.set(path, stepOf({call: get, key: step.key, as: step.as}));
      readBehind(draft, path, wish.to, step, put);
    }}));
}

/** The target can do all that another part does for the source. A part in the source's memory then goes. */
function replacements(wish: Wish): (Meaning & {isLikely: boolean})[] {
  const {design, to} = wish;
  const calls = callsOf(wish);
  const counterpart = (link: Link) => addressFor(wish, accessOf(link), link.operation);
  return [...new Set(calls.map(({link}) => link.to!))].filter(old => old !== to).flatMap(old => {
    const own = calls.filter(({link}) => link.to === old);
    if (!own.every(({link}) => counterpart(link))) return [];
    const isLeft = Boolean(old.holder) && design.links.filter(link => link.to === old).length === own.length;
    return {label: `Use it instead of ${old.name}`, flow: own[0].flow,
      isLikely: isLeft && shapeOf(old.kind) === shapeOf(to.kind),
      apply(draft: Draft) {
        own.forEach(({link}) => draft.set(link.path, counterpart(link)!));
        if (isLeft) removePart(draft, [], old);
      }};
  });
}

function ofService(wish: Wish, addresses: string[]): Meaning[] {
  const {design, language, from} = wish;
  // A queue takes writes; the reply to a read cannot wait in it.
  const isQueued = (flow: Flow) => outletOf(language, wish.to) === 'consumers'
    && design.callsOf(flow).some(link => accessOf(link) === 'write' && !link.path.includes('not_found'));
  const fitOf = (flow: Flow) => 2 * Number(isQueued(flow)) + Number(flow.id === wish.flow?.id);
  const own = design.flows.filter(({part}) => part === from).sort((one, other) => fitOf(other) - fitOf(one));
  const flows = own.length === 0 ? [undefined] : own.length * addresses.length > CALLS_MAX ? [own[0]] : own;
  const plain = flows.flatMap(flow => addresses.map((address): Meaning => ({flow, call: address,
    label: `Call ${address}${flow && own.length > 1 ? ` in ${flow.name}` : ''}`,
    apply: draft => connect(draft, language, from, [address], flow)})));
  const late = flows.flatMap(flow => !flow || indexOfReply(valueAt(design.data, flow.path)) < 0 ? []
    : addresses.map((call): Meaning => ({flow, apply: draft => addStep(draft, flow.path, {call}),
      label: `After the reply${own.length > 1 ? ` of ${flow.name}` : ''}, call ${call}`})));
  const fallbacks = fallbacksOf(design, from).filter(({cache, store}) => [cache, store].includes(wish.to));
  const instead = replacements(wish);
  return [...instead.filter(one => one.isLikely), ...behindCache(wish), ...beforeStore(wish), ...fallbacks, ...plain,
    ...late, ...instead.filter(one => !one.isLikely)];
}

function callMeanings(wish: Wish): Meaning[] {
  const {design, language, from, to} = wish;
  if (from.id === USERS) return [{label: `Send all requests to ${to.id}`, apply: draft => draft.set(['entry'], to.id)}];
  const outlet = outletOf(language, from);
  const known = operationsOf(design, language, to);
  // A part that passes requests on has no operation before it has an arrow; see `mendCalls`.
  const isOpen = known.length === 0 && outletOf(language, to) === 'to';
  const fitting = operationsThat(outlet === 'consumers' ? 'write' : 'read', to.kind).toReversed();
  const addresses = (isOpen ? [FIRST_OPERATION] : known)
    .toSorted((one, other) => fitting.indexOf(other) - fitting.indexOf(one))
    .map(name => `${design.addressOf(to, from)}.${name}`);
  if (outlet === 'on') return ofService(wish, addresses);
  const meaning = (label: string, chosen: string[]): Meaning =>
    ({label, call: takesAll(language, from) ? undefined : chosen[0],
      apply: draft => connect(draft, language, from, chosen)});
  const reason = outlet === 'consumers' ? ' for each message' : outlet === 'deliver' ? ' for each pushed message'
    : ['behind', 'origin'].includes(outlet!) ? ' on a miss' : '';
  return [...takesAll(language, from) && addresses.length > 1 ? [meaning('Pass all requests on', addresses)] : [],
    ...addresses.map(address => meaning(`Call ${address}${reason}`, [address]))];
}

/** The likeliest meaning comes first. Empty if the target has nothing to call. */
export const meaningsOf = (wish: Wish): Meaning[] => [...deliveryMeanings(wish), ...callMeanings(wish)];

/** What an arrow does, in a few words, if its place in the steps tells more than its operation. */
export function roleOf({flows}: Design, {path}: Link): string {
  const isStep = flows.some(flow => isWithin(path, flow.path));
  if (path.includes('not_found') || (!isStep && (path.includes('behind') || path.includes('origin')))) {
    return 'on a miss';
  }
  return path.includes('otherwise') ? 'on a failure' : '';
}
