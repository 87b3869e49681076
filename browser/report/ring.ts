// The ring of a component: the owners of sample keys, and the keys that change their owner.
import {ROLES, type Component, type Quorum, type Ring} from './data';
import {html, nthColour, svg, tinted} from './dom';
import {isOut, nameWithin, type Moment} from './moment';
import {copiesOf} from './quorum';
import {listed, wholePercent} from './units';

const OWNERS_MAX = 12;
/** The share of the ring between the circles of two copies. */
const COPY_STEP = 0.07;

const shiftTo = (place: number) =>
  `translate(${70 * Math.sin(2 * Math.PI * place)} ${-70 * Math.cos(2 * Math.PI * place)})`;
const dotAt = (place: number) => svg('circle', {class: 'key', transform: shiftTo(place), r: 7});

/** An arc for each run of keys with one owner. Keys with the owner -1 get none. */
function arcs(owners: number[], radius: number, classOf: (owner: number) => string): SVGElement[] {
  const point = (key: number) => {
    const angle = 2 * Math.PI * Math.min(key / owners.length, 0.99999);
    return `${(radius * Math.sin(angle)).toFixed(2)} ${(-radius * Math.cos(angle)).toFixed(2)}`;
  };
  const paths = new Map<number, string>();
  for (let [first, key] = [0, 1]; key <= owners.length; ++key) {
    if (owners[key] === owners[first]) continue;
    const isLong = Number(key - first > owners.length / 2);
    paths.set(owners[first],
      `${paths.get(owners[first]) ?? ''}M${point(first)}A${radius} ${radius} 0 ${isLong} 1 ${point(key)}`);
    first = key;
  }
  return [...paths].filter(([owner]) => owner >= 0)
    .map(([owner, d]) => tinted(svg('path', {d, class: classOf(owner)}), nthColour(owner)));
}

/** The owners before and after the change in progress, or else the last change. */
function changeOf(rings: Ring[], ring: Ring): [before: number[], after: number[]] {
  if (ring.next.length > 0) return [ring.owners, ring.next];
  const earlier = rings.findLast(one => one.owners.some((owner, key) => owner !== ring.owners[key]));
  return [(earlier ?? ring).owners, ring.owners];
}

/** The members of the shard at an address, each with its role. Nothing if the frame does not have this shard. */
function membersOf(component: Component, moment: Moment, shard: string): string[] | undefined {
  const [, votes, members] = moment.inside(component).shards
    ?.find(([number]) => shard.endsWith(`.shard[${number}]`)) ?? [];
  return members?.map(([name, role]) => {
    const address = component.names[name];
    const condition = moment.conditionAt(component, address);
    const word = votes ? ROLES[role] : ROLES[role] === 'leader' ? 'primary' : 'replica';
    return `${nameWithin(component, address).replace(/^shard \d+ /, '')} (${isOut(condition) ? condition : word})`;
  });
}

/** The key of a request, followed by a circle for each of its copies. */
function requestOf(component: Component, moment: Moment, ring: Ring, quorum: Quorum) {
  const copies = copiesOf(component, moment, quorum);
  const [owners, others] = [true, false].map(isOwner => copies.filter(one => one.isOwner === isOwner)
    .map(({name, condition}) => (isOut(condition) ? `${name} (${condition})` : name)));
  const circles = copies.slice(0, OWNERS_MAX).map(({address, name, tone, isOwner}, index) => tinted(svg('g',
    {class: `copy ${tone}${isOwner ? '' : ' stand-in'}`, transform: shiftTo(quorum.place + (index + 0.85) * COPY_STEP)},
    svg('circle', {r: 13}), svg('text', {y: 5}, name.match(/\d+$/)?.[0] ?? '')),
  nthColour(Math.max(0, ring.names.indexOf(address)))));
  return {owner: -1, marks: [dotAt(quorum.place), ...circles],
    text: `The key at the dot belongs to ${listed(owners)}. ${others.length > 0 ? `${listed(others)} stood in. ` : ''}`
      + 'The circles show their order, not their exact places. A filled one has answered.'};
}

/** One key to follow: a key that moves, or else one whose owner is out of service or has known members. */
function exampleOf(component: Component, moment: Moment, ring: Ring, [before, after]: number[][]) {
  const conditionOf = (owner: number) => moment.conditionAt(component, ring.names[owner]);
  const nameOf = (owner: number) => nameWithin(component, ring.names[owner] ?? '');
  const out = ring.names.map((_, owner) => isOut(conditionOf(owner)));
  const first = moment.inside(component).shards?.[0]?.[0];
  const key = [after.findIndex((one, index) => one !== before[index]), ring.owners.findIndex(one => out[one]),
    ring.owners.findIndex(one => ring.names[one]?.endsWith(`.shard[${first}]`))]
    .find(index => index >= 0) ?? ring.owners.length >> 3;
  const owner = ring.owners[key];
  const members = membersOf(component, moment, ring.names[owner] ?? '');
  const move = before[key] === after[key] ? ''
    : ring.next.length > 0 ? ` It is moving to ${nameOf(after[key])}.` : ` It came from ${nameOf(before[key])}.`;
  return {owner, marks: [dotAt((key + 0.5) / ring.owners.length)],
    text: `The key at the dot belongs to ${nameOf(owner)}${out[owner] ? `, which is ${conditionOf(owner)}` : ''}.` +
      `${move}${members ? ` Its copies are on ${listed(members)}.` : ''} The wide arcs have the same owner.`};
}

export function ringView(component: Component, moment: Moment): HTMLElement | null {
  const rings = moment.rings(component);
  const ring = rings.at(-1);
  if (!ring || ring.owners.length === 0) return null;
  const [before, after] = changeOf(rings, ring);
  const moved = after.map((owner, key) => (owner === before[key] ? -1 : owner));
  const share = (owners: number[], has: (owner: number) => boolean) => owners.filter(has).length / owners.length;
  const movedShare = share(moved, owner => owner >= 0);
  const conditions = ring.names.map(address => moment.conditionAt(component, address));
  const owners = [...new Set([...before, ...after])].sort((one, other) => one - other);
  const isMoving = ring.next.length > 0;
  const keys = owners.slice(0, OWNERS_MAX).map(owner => {
    const [was, is] = [before, after].map(all => wholePercent(share(all, one => one === owner)));
    return html('li', {}, tinted(html('i'), nthColour(owner)), nameWithin(component, ring.names[owner] ?? ''),
      html('b', {}, was === is ? is : `${was} → ${is}`),
      isOut(conditions[owner]) && html('span', {class: 'bad'}, conditions[owner]));
  });
  const {quorum} = moment.inside(component);
  const example = quorum ? requestOf(component, moment, ring, quorum)
    : exampleOf(component, moment, ring, [before, after]);
  const middle = movedShare > 0 ? [wholePercent(movedShare), isMoving ? 'are moving' : 'have moved']
    : [String(owners.length), `${quorum ? 'node' : 'owner'}${owners.length === 1 ? '' : 's'}`];
  return html('div', {class: 'view half'},
    html('h4', {}, 'Owners of the keys', html('small', {},
      `${ring.owners.length} sample keys around the ring; shares are approximate.` +
      (movedShare > 0 ? ' Outside: new owners.' : ''))),
    html('p', {class: 'example'}, example.text),
    html('div', {class: 'ring'},
      svg('svg', {viewBox: '-100 -100 200 200', width: 200, height: 200, role: 'img', 'aria-label': middle.join(' ')},
        ...arcs(ring.owners, 70, owner =>
          `owned${owner === example.owner ? '' : ' other'}${isOut(conditions[owner]) ? ' out' : ''}`),
        ...arcs(moved, 92, () => 'moved'), ...example.marks,
        svg('text', {y: 2, class: 'big'}, middle[0]), svg('text', {y: 22}, middle[1])),
      html('ul', {}, ...keys, owners.length > OWNERS_MAX && html('li', {}, `and ${owners.length - OWNERS_MAX} more`))));
}
