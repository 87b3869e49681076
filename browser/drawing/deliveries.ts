// The arrows of a part that holds the users' connections. A textbook draws their messages through it in both
// directions. In napkin it only delivers to the users, so their own requests go straight to the part behind it.
import {shapeOf} from '../report/shapes.ts';
import type {Language} from '../workplace/schema.ts';
import {connect, operationsOf, outletOf, takesAll} from './actions.ts';
import {USERS} from './design.ts';
import type {Design, Part} from './design.ts';
import type {Meaning, Wish} from './meanings.ts';

/** The key that takes the arrow of such a part, and the operation by which the users receive. */
const DELIVER = 'deliver';

const delivers = (language: Language, part: Part) => outletOf(language, part) === DELIVER;
const receives = (design: Design, language: Language, part: Part) =>
  operationsOf(design, language, part).includes(DELIVER);

/** The users, and the parts that only pass their requests on, or that still wait for an arrow to do so. */
function frontOf(design: Design, language: Language): Set<Part> {
  const isLoose = (part: Part) => outletOf(language, part) === 'to' && !design.links.some(({to}) => to === part);
  const front = new Set(design.parts.filter(part =>
    part.id === USERS || (part.path.length > 0 && shapeOf(part.kind) === 'people') || isLoose(part)));
  for (const part of front) {
    design.links.forEach(({from, to}) => from === part && to && outletOf(language, to) === 'to' && front.add(to));
  }
  return front;
}

/** `senders` get an arrow to `server`. Nothing if no user can receive, or if the server has nothing to call. */
function bothWays({design, language}: Wish, senders: Part[], connections: Part, server: Part): Meaning[] {
  const front = frontOf(design, language);
  const receiver = [...senders, ...front, ...design.parts].find(part => receives(design, language, part));
  const operations = operationsOf(design, language, server);
  if (!receiver || operations.length === 0) return [];
  const callsFrom = (sender: Part) => operations.map(name => `${design.addressOf(server, sender)}.${name}`);
  return [{label: `Users send to ${server.name}, and receive through ${connections.name}`,
    note: `${connections.name} only delivers, so the arrows show each direction by itself.`,
    apply(draft) {
      draft.set([...connections.path, DELIVER], `${design.addressOf(receiver, connections)}.${DELIVER}`);
      for (const sender of senders) {
        const own = design.links.filter(({from}) => from === sender);
        const wrong = own.filter(({to}) => to === connections);
        if (wrong.length === 0 && own.some(({to}) => to === server)) continue;
        const calls = sender.id === USERS ? [server.id] : callsFrom(sender);
        if (wrong.length > 0 && !takesAll(language, sender)) wrong.forEach(({path}) => draft.set(path, calls[0]));
        else connect(draft, language, sender, calls);
      }
    }}];
}

/** Empty unless the arrow begins or ends at such a part, and the design then has both users and a server for it. */
export function deliveryMeanings(wish: Wish): Meaning[] {
  const {design, language, from, to} = wish;
  if (![from, to].some(part => delivers(language, part))) return [];
  const front = frontOf(design, language);
  const isServer = (part?: Part) => Boolean(part) && !receives(design, language, part!) && !delivers(language, part!);
  const sendersTo = (part: Part) =>
    [...new Set(design.links.filter(link => link.to === part && front.has(link.from)).map(link => link.from))];
  const serverOf = (part: Part, key?: string) =>
    design.links.find(link => link.from === part && isServer(link.to) && (!key || link.path.at(-1) === key))?.to;
  if (!delivers(language, from)) {
    const server = front.has(from) && (serverOf(to, DELIVER) ?? serverOf(from));
    return server ? bothWays(wish, [from], to, server) : [];
  }
  const server = isServer(to) ? to : serverOf(from, DELIVER);
  if (!server) return [];
  const silent = front.has(to) && !design.links.some(link => link.from === to) ? [to] : [];
  const senders = [sendersTo(from), sendersTo(server), silent].find(({length}) => length > 0);
  return senders ? bothWays(wish, senders, from, server) : [];
}
