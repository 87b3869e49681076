// Which components of the diagram share a box, and the calls between the boxes.
import type {Call, Component, ReplayData} from './data';

/** A diagram with more components begins with its tiers, and then has folded regions. */
const UNFOLDED_MAX = 14;

/** One component, or all those of a folded region or of a tier. */
export interface Node {
  name: string;
  isFolded: boolean;
  components: Component[];
}

/** The regions that have several components, if the system has several regions. */
export function foldableRegions({components}: ReplayData): string[] {
  const regions = [...new Set(components.map(one => one.region).filter(Boolean))];
  return regions.length < 2 ? [] : regions.filter(name => components.filter(one => one.region === name).length > 1);
}

export const foldedAtFirst = (data: ReplayData) =>
  new Set(data.components.length > UNFOLDED_MAX ? foldableRegions(data) : []);

/** As in the drawing, a group is one box, and so are the copies of a component in all regions. */
export const tierOf = ({name}: Component) => name.split(/[.[]/)[0];

/** A run without frames does not tell its regions. */
const hasManyWithoutRegions = ({times, components}: ReplayData) => times.length === 0
  && components.length > Math.max(UNFOLDED_MAX, new Set(components.map(tierOf)).size);

/** A system that is one group says more as regions. */
export const hasTiers = (data: ReplayData) =>
  (foldedAtFirst(data).size > 0 || hasManyWithoutRegions(data)) && new Set(data.components.map(tierOf)).size > 3;

const sumOf = (one: number[], other: number[]) =>
  (one.length < other.length ? other : one).map((_, frame) => (one[frame] ?? 0) + (other[frame] ?? 0));

const totalOf = (call?: Call) => call?.sent.reduce((sum, step) => sum + step, 0) ?? 0;

/**
 * Between a folded region and another box, only the direction with more requests has an arrow. The health checks of a
 * name server have none, and neither have the messages between the copies of one component.
 * `boxOf` names the folded box of a component, if it is in one.
 */
export function folded({components, calls, times}: ReplayData,
  boxOf: (component: Component) => string | undefined): {nodes: Node[]; calls: Call[]} {
  const nodes: Node[] = [];
  const numbers = components.map(component => {
    const shared = boxOf(component);
    const isFolded = shared !== undefined;
    const known = isFolded ? nodes.findIndex(node => node.isFolded && node.name === shared) : -1;
    if (known >= 0) nodes[known].components.push(component);
    else nodes.push({name: shared ?? component.name, isFolded, components: [component]});
    return known >= 0 ? known : nodes.length - 1;
  });
  const touchesFolded = ({from, to}: Call) => nodes[from].isFolded || nodes[to].isFolded;
  const stemOf = ({name, region}: Component) => name.split('.').filter(step => step !== region).join('.');
  const joined = new Map<string, Call>();
  for (const call of calls) {
    const own = {...call, from: numbers[call.from], to: numbers[call.to]};
    const [caller, called] = [components[call.from], components[call.to]];
    const isHidden = own.from === own.to || (own.sent.length === 0 && times.length > 0) || caller.kind === 'dns' ||
      stemOf(caller) === stemOf(called);
    if (touchesFolded(own) && isHidden) continue;
    const {sent, failed} = joined.get(`${own.from} ${own.to}`) ?? {sent: [], failed: []};
    joined.set(`${own.from} ${own.to}`, {...own, sent: sumOf(sent, own.sent), failed: sumOf(failed, own.failed)});
  }
  const isMain = (call: Call) => totalOf(call) >= totalOf(joined.get(`${call.to} ${call.from}`));
  return {nodes, calls: [...joined.values()].filter(call => !touchesFolded(call) || isMain(call))};
}

/**
 * The calls that lead back to the users or to a folded region, such as the deliveries of a queue. The layout reverses
 * them, so that it begins at the users, and regions with the same parts stand side by side.
 */
export function callsBack(nodes: Node[], calls: Call[]): Set<Call> {
  const depths = nodes.map(node => (node.components.some(one => one.kind === 'clients') ? 0 : Infinity));
  for (let round = 0; round < nodes.length; ++round) {
    for (const {from, to} of calls) depths[to] = Math.min(depths[to], depths[from] + 1);
  }
  return new Set(calls.filter(({from, to}) => (nodes[to].isFolded || depths[to] === 0) && depths[from] > depths[to]));
}

/** True if a server of `reader` fetches messages from `queue` as a member of a group. */
function fetches(reader: Node, queue: Node): boolean {
  const addresses = new Set(reader.components.flatMap(one => one.instances).map(one => one.address));
  return queue.components.some(({insides, names}) => insides.some(([, {partitions}]) =>
    partitions?.some(([, , , readers]) => readers.some(name => addresses.has(names[name])))));
}

/**
 * Of two opposite arrows, one without requests goes. The fetches of a consumer show no failures: they include the
 * heartbeats that all hosts of a control group except the leader reject.
 */
export function callsToDraw(nodes: Node[], calls: Call[]): Call[] {
  const reverseOf = ({from, to}: Call) => calls.find(back => back.from === to && back.to === from);
  const isFetch = (call: Call) => reverseOf(call)?.sent.length === 0 || fetches(nodes[call.from], nodes[call.to]);
  return calls.filter(call => call.sent.length > 0 || !reverseOf(call)?.sent.length)
    .map(call => (isFetch(call) ? {...call, failed: []} : call));
}
