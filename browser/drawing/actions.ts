// What the user does with boxes and arrows, as changes of the text. The keys of a kind decide, and never its name.
import type {Language, Path} from '../workplace/schema.ts';
import {USERS, isWithin, textsIn} from './design.ts';
import type {Design, Flow, Link, Part} from './design.ts';
import {Refusal} from './draft.ts';
import type {Draft} from './draft.ts';
import {indexOfReply} from './replies.ts';
import {keysIn, listIn} from './values.ts';
import type {Keys, Value} from './values.ts';

/** The keys that take a new arrow. The first one that a kind has counts. */
const OUTLETS = ['calls', 'on', 'consumers', 'behind', 'origin', 'to', 'deliver', 'push'];
/** The operation of a new service. */
export const FIRST_OPERATION = 'handle';
/**
 * What a new box of a scenario gets, if its kind has all these keys. With the defaults, a cache would hit nothing, an
 * object store would be empty, a queue could keep only four workers busy, and the many users of a dead push server
 * would make each run slow.
 */
const FIRST_SETTINGS: Keys[] = [
  {arrivals: {poisson: '100/s'}, users: '2k', key: {zipf: {n: '200k', s: '0.8'}}},
  {objects: '1M'}, {partitions: '16'}, {users: '2k', connected: '2k'}];

function keysOfKind(language: Language, kind: string) {
  return language.keys({components: {one: {kind}}}, ['components', 'one']);
}

/** Nothing for a part that calls no other one. */
export function outletOf(language: Language, part: Part): string | undefined {
  if (part.path.length === 0) return part.id === USERS ? 'entry' : undefined;
  const keys = keysOfKind(language, part.kind);
  return OUTLETS.find(outlet => keys.some(({name}) => name === outlet)
    && !language.isQuantity({components: {one: {kind: part.kind}}}, ['components', 'one', outlet]));
}

/** The usual operations of the second and further tables, which end with the name of their table. */
function operationsOfTables({keys}: Part): string[] {
  return Object.entries(keysIn(keys.tables)).slice(1).flatMap(([name, table]) =>
    [keysIn(table).sorted === 'true' ? 'scan' : 'read', 'write'].map(verb => `${verb}_${name}`));
}

/** A part with `to` has the operations that it passes on. */
export function operationsOf(design: Design, language: Language, part: Part): string[] {
  if (part.path.length === 0) {
    return Object.keys(keysIn(design.question.offers)).filter(offer => offer.startsWith(`${part.id}.`))
      .map(offer => offer.slice(part.id.length + 1));
  }
  const [servers, operations] = [new Set([part]), new Set<string>()];
  for (const server of servers) {
    const passed = design.links.filter(link => isWithin(link.path, [...server.path, 'to']));
    passed.forEach(link => link.operation ? operations.add(link.operation) : link.to && servers.add(link.to));
    const own = server.keys.on ? Object.keys(keysIn(server.keys.on))
      : [...language.kind(server.kind).operations, ...operationsOfTables(server)];
    if (passed.length === 0 || !Array.isArray(server.keys.to)) own.forEach(name => operations.add(name));
  }
  return [...operations];
}

/**
 * An arrow may lead to a balancer that has no arrow yet, or whose arrow is then drawn anew. Such a call gets an
 * operation that the balancer now passes on.
 */
export function mendCalls(draft: Draft, language: Language): void {
  for (let left = draft.design.links.length; left > 0; --left) {
    const {design} = draft;
    const offered = ({to}: Link) => to && outletOf(language, to) === 'to' ? operationsOf(design, language, to) : [];
    const link = design.links.find(one => one.operation && one.address.endsWith(`.${one.operation}`)
      && offered(one).length > 0 && !offered(one).includes(one.operation));
    if (!link) return;
    const addresses = offered(link).map(name => link.address.slice(0, -link.operation.length) + name);
    if (isWithin(link.path, [...link.from.path, 'to'])) connect(draft, language, link.from, addresses);
    else draft.set(link.path, addresses[0]);
  }
}

export function freeName(wanted: string, taken: string[]): string {
  let name = wanted;
  for (let number = 2; taken.includes(name); ++number) name = `${wanted}_${number}`;
  return name;
}

/** The steps of a new operation. A question sets the CPU time itself. */
export const firstSteps = (design: Design): Value[] => [design.data.answers ? {return: 'ok'} : {work: '1ms'}];

/** Returns the name of the new part. */
export function addPart(draft: Draft, design: Design, language: Language, kind: string): string {
  const name = freeName(kind, design.parts.flatMap(part => [part.name, part.group ?? '']));
  const keys: Keys = {kind};
  const known = new Map(keysOfKind(language, kind).map(key => [key.name, key]));
  // A question has defaults of its own.
  for (const settings of design.data.answers ? [] : FIRST_SETTINGS) {
    if (Object.keys(settings).every(key => known.has(key))) Object.assign(keys, settings);
  }
  if (known.get('on')?.isRequired) keys.on = {[FIRST_OPERATION]: firstSteps(design)};
  draft.set(['components', name], keys);
  return name;
}

/** A new step goes before the reply that ends its list. */
export function addStep(draft: Draft, list: Path, step: Keys): void {
  const steps = listIn(draft.get(list));
  draft.insert(list, step, steps.length - Number('return' in keysIn(steps.at(-1))));
}

/** A drawn call goes before an early reply, because an arrow suggests that the caller waits for it. */
function addCall(draft: Draft, list: Path, call: string): void {
  const reply = indexOfReply(draft.get(list));
  if (reply < 0) addStep(draft, list, {call});
  else draft.insert(list, {call}, reply);
}

/** In a group, each server of a service has workers of its own, so more servers do more work. */
function consumerOf(design: Design, call: string): Keys {
  const target = design.partInResult(call);
  return !design.data.answers && target?.keys.on && !target.keys.arrivals ? {call, group: {}} : {call};
}

/** `addresses` has one operation, or several for a part that passes requests on. */
export function connect(draft: Draft, language: Language, from: Part, addresses: string[], flow?: Flow): void {
  const outlet = outletOf(language, from)!;
  const path = [...from.path, outlet];
  const [call] = addresses;
  if (outlet === 'on') return addCall(draft, flow?.path ?? [...path, FIRST_OPERATION], call);
  if (outlet === 'consumers') return draft.insert(path, consumerOf(draft.design, call));
  if (outlet === 'behind') return draft.set([...path, 'call'], call);
  if (outlet === 'calls' && from.keys.requests) return draft.insert([...from.path, 'requests'], {call});
  draft.set(path, takesAll(language, from) ? addresses : call);
}

/** Puts a new queue between a step and the operation that it calls. */
export function addQueue(draft: Draft, design: Design, kind: string, {from, address, path}: Link): void {
  const name = freeName(kind, design.parts.flatMap(part => [part.name, part.group ?? '']));
  draft.set([...from.path.slice(0, -1), name], {kind, consumers: [consumerOf(design, address)]});
  draft.set(path, `${name}.publish`);
}

/** True if an arrow from this part stands for all operations of its target, as that of a balancer does. */
export function takesAll(language: Language, {kind}: Part): boolean {
  return language.isList({components: {one: {kind}}}, ['components', 'one', 'to']);
}

/** Removes the address, with the step or consumer that it belongs to. */
export function removeLink(draft: Draft, {path}: Link): void {
  const step = ['call', 'publish'].includes(String(path.at(-1))) ? path.slice(0, -1) : path;
  // The steps after a failure must not be an empty list.
  const isLastResort = step.at(-2) === 'otherwise' && listIn(draft.get(step.slice(0, -1))).length === 1;
  draft.remove(isLastResort ? step.slice(0, -1) : step);
}

/** The last held part takes the key `holds` with it. */
function extentOf(part: Part): Path {
  const isLastHeld = part.holder && Object.keys(keysIn(part.holder.keys.holds)).length === 1;
  return isLastHeld ? part.path.slice(0, -1) : part.path;
}

/** Also removes those of the `links` that lead to the part. */
export function removePart(draft: Draft, links: Link[], part: Part): void {
  const arrows = links.filter(link => link.to === part && !isWithin(link.path, part.path));
  arrows.reverse().forEach(link => removeLink(draft, link));
  draft.remove(extentOf(part));
}

function checkName(name: string, taken: string[]): void {
  if (!/^[a-z]\w*$/i.test(name)) throw new Refusal(`Expected a name of letters, digits and _, found "${name}".`);
  if (taken.includes(name)) throw new Refusal(`The name ${name} is taken.`);
}

const literal = (text: string) => text.replace(/\W/g, '\\$&');

/** Calls, objectives and faults follow the new name. */
export function renamePart(draft: Draft, design: Design, part: Part, name: string): void {
  checkName(name, design.parts.filter(one => one.group === part.group).map(one => one.name));
  const rewrite = (text: string, path: Path, next: string) => next === text || draft.set(path, next);
  for (const {address, path} of design.links.filter(link => link.to === part)) {
    rewrite(address, path, address.replace(new RegExp(`(?<=^|\\.)${literal(part.name)}\\b`), name));
  }
  const mention = new RegExp(`(?<=^|\\()${literal(part.id)}(?=$|[.,)[])`, 'g');
  for (const [text, path] of ['expect', 'timeline', 'claims'].flatMap(key => textsIn(design.data[key], [key]))) {
    rewrite(text, path, text.replace(mention, () => part.id.slice(0, -part.name.length) + name));
  }
  draft.rename(part.path, name);
}

export function renameFlow(draft: Draft, design: Design, flow: Flow, name: string): void {
  checkName(name, Object.keys(keysIn(flow.part.keys.on)));
  const servers = new Set([flow.part]);
  for (const server of servers) {
    for (const {from, to, address, path} of design.links) {
      if (to !== server || !address.endsWith(`.${flow.name}`)) continue;
      draft.set(path, address.slice(0, -flow.name.length) + name);
      if (Array.isArray(from.keys.to)) servers.add(from);
    }
  }
  draft.rename(flow.path, name);
}

/** Moves a part into the servers of `holder`, or onto servers of its own. */
export function movePart(draft: Draft, part: Part, holder?: Part): void {
  const path = [...holder ? [...holder.path, 'holds'] : part.holder!.path.slice(0, -1), part.name];
  if (draft.get(path)) throw new Refusal(`The name ${part.name} is taken there.`);
  draft.move(part.path, path, extentOf(part));
}

/** Drops the product, and the keys that the new kind does not have. */
export function changeKind(draft: Draft, language: Language, part: Part, kind: string): void {
  const known = keysOfKind(language, kind).map(({name}) => name);
  draft.set([...part.path, 'kind'], kind);
  for (const key of Object.keys(part.keys)) {
    if (key === 'like' || !known.includes(key)) draft.remove([...part.path, key]);
  }
}
