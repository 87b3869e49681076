// Finds calls that lead back to themselves without any condition, so that each request circles for ever.
import {valueAt} from '../workplace/schema.ts';
import type {Path} from '../workplace/schema.ts';
import {isWithin, textsIn} from './design.ts';
import type {Design, Link} from './design.ts';
import {keysIn, listIn} from './values.ts';
import type {Value} from './values.ts';

/** In the order of a request. The last link leads back to the source of the first. */
export type Loop = Link[];

/** These keys of a part make a call for each request of one operation. */
const RELAYS: Record<string, string> = {consumers: 'publish', deliver: 'push', push: 'publish'};
/** Only some requests reach the steps below these keys. */
const SIDE_WAYS = ['branch', 'not_found', 'otherwise', 'on'];
/** A step with one of these keys may have no turn. */
const COUNTS = ['repeat', 'while', 'for_each', 'for_each_of', 'keys'];

const mayEnd = (step: Value) => textsIn(step, []).some(([, path]) => ['return', 'fail'].includes(String(path.at(-1))));

/** True if each request of the operation at `flow` makes this call. */
function isCertain({data}: Design, flow: Path, {path}: Link): boolean {
  return path.every((step, depth) => {
    if (depth < flow.length) return true;
    const above = valueAt(data, path.slice(0, depth));
    return typeof step === 'number' ? !listIn(above).slice(0, step).some(mayEnd)
      : !SIDE_WAYS.includes(step) && COUNTS.every(key => /^[1-9]\d*$/.test(String(keysIn(above)[key] ?? 1)));
  });
}

/** The calls that each request on a link causes at its target. */
function causedBy(design: Design, {to, operation}: Link): Link[] {
  const flow = design.flows.find(({part, name}) => part === to && name === operation);
  if (flow) return design.callsOf(flow).filter(link => isCertain(design, flow.path, link));
  const own = design.links.filter(({from}) => from === to);
  const keyOf = ({from, path}: Link) => String(path[from.path.length]);
  const passed = own.filter(link =>
    keyOf(link) === 'to' && (link.operation === operation || !Array.isArray(to!.keys.to)));
  // Of several targets for one operation, a request gets only one.
  return [...passed.length === 1 ? passed : [], ...own.filter(link => RELAYS[keyOf(link)] === operation)];
}

/** The first endless loop on the way of the users' requests, or else any other one. */
export function loopIn(design: Design): Loop | undefined {
  const finished = new Set<Link>();
  const search = (link: Link, way: Link[]): Loop | undefined => {
    if (way.includes(link)) return way.slice(way.indexOf(link));
    if (finished.has(link)) return undefined;
    for (const next of causedBy(design, link)) {
      const loop = search(next, [...way, link]);
      if (loop) return loop;
    }
    finished.add(link);
    return undefined;
  };
  const isFirst = ({from, path}: Link) => Number(path[0] === 'entry' || !isWithin(path, [...from.path, 'on'])
    && Boolean(from.keys.calls ?? from.keys.requests));
  for (const link of design.links.toSorted((one, other) => isFirst(other) - isFirst(one))) {
    const loop = search(link, []);
    if (loop) return loop;
  }
  return undefined;
}

export function loopInWords(loop: Loop): string {
  return `Each request circles for ever: ${[loop[0].from, ...loop.map(({to}) => to!)].map(({id}) => id).join(' → ')}.`;
}
