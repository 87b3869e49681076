// The classic changes of a design that may fit the harm of a run. `napkin why` adds no box or step, so it cannot
// find them. These are guesses until a trial confirms them.
import {shapeOf} from '../report/shapes.ts';
import {counted} from '../report/units.ts';
import type {Result} from '../workplace/result.ts';
import {accessOf} from './accesses.ts';
import {addPart, mendCalls} from './actions.ts';
import type {Board} from './board.ts';
import {deliveryMeanings} from './deliveries.ts';
import type {Part} from './design.ts';
import type {Draft} from './draft.ts';
import {lastingFaults, stuckMoves} from './harm.ts';
import type {Loop} from './loops.ts';
import {beforeStore, fallbacksOf} from './meanings.ts';
import {removeArrow} from './replacing.ts';
import {keysIn, listIn, textIn} from './values.ts';

export interface Cure {
  /** An action, such as "Give sql 9 cores". */
  label: string;
  drawbacks: string[];
  apply(draft: Draft): void;
}

/** New read replicas are at most this busy. */
const REPLICA_LOAD = 0.8;
const STALE = 'reads may be out of date';

const replicasOf = ({design}: Board, {keys}: Part) => Number(design.withParameter(textIn(keys.replicas))) || 1;

function cacheBefore({design, kinds, language}: Board, store: Part): Cure[] {
  const kind = kinds.offered(design).map(({name}) => name).filter(name => shapeOf(name) === 'pill')
    .sort((one, other) => kinds.usesOf(other) - kinds.usesOf(one)).at(0);
  const readers = design.links.filter(link => link.to === store && accessOf(link) === 'read' && link.from.keys.on
    && !link.path.includes('not_found') && !link.path.includes('otherwise')).map(({from}) => from.id);
  if (!kind || readers.length === 0 || shapeOf(store.kind) === 'pill') return [];
  return [{label: `Put a cache before ${store.id}`, drawbacks: [STALE], apply(draft) {
    const name = addPart(draft, design, language!, kind);
    if (store.keys.region) draft.set(['components', name, 'region'], store.keys.region);
    const next = draft.design;
    for (const id of new Set(readers)) {
      beforeStore({design: next, language: language!, from: next.part(id)!, to: next.part(name)!})
        .filter(meaning => meaning.store.id === store.id).forEach(meaning => meaning.apply(draft));
    }
  }}];
}

/** `load` is that of the busiest server, as a multiple of its capacity. */
function readReplicas(board: Board, store: Part, load: number): Cure[] {
  const {design, language} = board;
  const path = [...store.path, 'read_from'];
  if (!language!.choices(design.data, path).some(({name}) => name === 'replicas')
    || (store.keys.read_from ?? 'primary') !== 'primary'
    || !design.links.some(link => link.to === store && accessOf(link) === 'read')) return [];
  const count = Math.ceil(load / REPLICA_LOAD);
  const isEnough = replicasOf(board, store) > count;
  return [{drawbacks: [STALE],
    label: isEnough ? `Read from the replicas of ${store.id}` : `Give ${store.id} ${counted(count, 'read replica')}`,
    apply(draft) {
      if (!isEnough) draft.set([...store.path, 'replicas'], String(count + 1));
      draft.set(path, 'replicas');
    }}];
}

function fallbackFrom({design}: Board, cache: Part): Cure[] {
  const meanings = design.parts.flatMap(part => fallbacksOf(design, part)).filter(one => one.cache === cache);
  const stores = [...new Set(meanings.map(({store}) => store.id))].join(' and ');
  return meanings.length === 0 ? [] : [{label: `Read ${stores} if ${cache.id} fails`,
    drawbacks: [`${stores} must carry these reads`], apply: draft => meanings.forEach(one => one.apply(draft))}];
}

/** If the loss of a cache floods a store, `napkin why` only enlarges the store. */
function spareFor(board: Board, cache: Part): Cure[] {
  const count = replicasOf(board, cache) + 1;
  return shapeOf(cache.kind) !== 'pill' || cache.holder ? [] : [{label: `Give ${cache.id} ${count} servers`,
    drawbacks: [], apply: draft => draft.set([...cache.path, 'replicas'], String(count))}];
}

/** A replica has all rows of its shard, so it can take over half of them without a copy. */
function splitOf(board: Board, store: Part, component: string): Cure[] {
  const index = listIn(board.design.data.timeline).findIndex(event => keysIn(event).do === `${component}.reshard`);
  const hasReplica = replicasOf(board, store) > 1;
  return index < 0 ? [] : [{drawbacks: ['the replica must exist beforehand, and each shard then has fewer copies'],
    label: hasReplica ? `Split ${store.id} by promoting a replica` : `Give ${store.id} a replica, and split onto it`,
    apply(draft) {
      if (!hasReplica) draft.set([...store.path, 'replicas'], '2');
      draft.set(['timeline', index, 'with', 'by'], 'splitting');
    }}];
}

/** A delivery to a server gets its other meaning. Any loop ends without its last arrow. */
export function loopCuresOf({design, language}: Board, loop: Loop): Cure[] {
  if (!language) return [];
  const turned = loop.flatMap(({from, to}) => deliveryMeanings({design, language, from, to: to!}));
  const {from, to} = loop.at(-1)!;
  return [...turned.map(({label, apply}): Cure => ({label, drawbacks: [], apply(draft) {
    apply(draft);
    mendCalls(draft, language);
  }})), {label: `Remove the arrow from ${from.id} to ${to!.id}`, drawbacks: [`${to!.id} no longer gets these calls`],
    apply: draft => removeArrow(draft, [from.id], [to!.id])}];
}

export function curesOf(board: Board, result: Result): Cure[] {
  const {design, language} = board;
  if (!language) return [];
  const partsOf = (found: {component: string}[]) =>
    [...new Set(found.flatMap(({component}) => design.partInResult(component) ?? []))];
  const loadOf = (part: Part) =>
    Math.max(1, ...result.overloads.filter(one => design.partInResult(one.component) === part).map(({load}) => load));
  const full = partsOf([...result.overloads, ...result.causes.filter(({kind}) => kind === 'resource')]);
  const faults = result.timeline.filter(event => !event.planned
    && result.overloads.some(({cause}) => cause === event.text || lastingFaults(result).includes(event)));
  const lost = partsOf(faults.map(({target}) => ({component: target})));
  return [...partsOf(result.causes).flatMap(part => fallbackFrom(board, part)),
    ...lost.flatMap(part => spareFor(board, part)),
    ...full.flatMap(part => [...cacheBefore(board, part), ...readReplicas(board, part, loadOf(part))]),
    ...stuckMoves(result).flatMap(move => partsOf([move]).flatMap(part => splitOf(board, part, move.component)))];
}
