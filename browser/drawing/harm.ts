// What the users of a run have suffered, and why. All of it comes from the fields of result.json.
import {duration, moment, percent, withUnit} from '../report/units.ts';
import {resourceInWords} from '../report/words.ts';
import {missedCauses} from '../workplace/result.ts';
import type {Cause, Episode, Result} from '../workplace/result.ts';

/** `napkin why` tests remedies only against objectives, so harm without one gets some for this search. */
export interface Aim {
  /** Completes "With each of these, ". */
  promise: string;
  /** Without them, those of the scenario count. */
  objectives?: string[];
  /** A longer run, in which the system has time to recover. */
  seconds?: number;
}

/** The words for the places of a result. */
export interface Names {
  server(address: string): string;
  /** The service that has this resource of a queue, if it is the workers of a consumer. */
  worker(component: string, resource: string): string | undefined;
  /** The rate on the arrow to that service, at the end of the run. */
  delivered(component: string, resource: string): number;
}

/** The usual failover takes 5 s, and devices connect again within 10 s. */
const RECOVERY_SECONDS = 12;
const WATCHED_SECONDS = 4;
/** The rate of an arrow is that of a short time. */
const RATE_TOLERANCE = 1.3;
export const ERRORS_MAX = 0.01;
const DEEDS: Record<string, string> = {kill: 'died', slow: 'became slow', isolate: 'was cut off'};
const MECHANISMS: Record<string, string> = {
  retries: 'retries overload', stale_view: 'callers still send them to a dead server of',
  timeout: 'calls time out at', rate_limit: 'a rate limit refuses them at',
  breaker: 'a circuit breaker stops the calls to',
  decision: 'of a decision at', work: 'of the work at', network: 'of the network on the way to',
  own_failure: 'they fail at', lost_writes: 'writes were lost at', fault: 'of a fault at'};

const isOpen = ({state}: Episode) => state !== 'ended';
const episodesOf = ({episodes}: Result) => episodes.filter(({kind}) => kind !== 'repeated');
const failingOf = ({operations}: Result) => operations.filter(({requests}) => (requests.error_ratio ?? 0) > ERRORS_MAX);
const timeOf = (nanoseconds: number) => moment(nanoseconds / 1e9, 1);

export const isMissed = ({expectations}: Result): boolean => expectations.some(({verdict}) => verdict === 'missed');
export const stuckMoves = ({moves}: Result): Result['moves'] => moves.filter(move => move.never_ends);
/** The faults that last to the end of the run. */
export const lastingFaults = ({timeline}: Result): Result['timeline'] =>
  timeline.filter(({happened, verb, until_ns: until}) => happened && verb in DEEDS && until === null);
export const failsByOverload = (result: Result): boolean => result.overloads.length > 0 && failingOf(result).length > 0;

export const meetsAll = ({expectations}: Result): boolean =>
  expectations.length > 0 && expectations.every(({verdict}) => verdict === 'met');

const isOnlyLimited = ({requests: {failed}}: Result['operations'][number]) =>
  failed.length > 0 && failed.every(({kind}) => kind === 'rate_limited');

/** True if only a rate limit fails requests, and the objectives accept that. */
export const limitsAsWished = (result: Result): boolean =>
  meetsAll(result) && failingOf(result).length > 0 && failingOf(result).every(isOnlyLimited);

export function hasHarm(result: Result): boolean {
  const limited = limitsAsWished(result) ? failingOf(result).map(({name}) => name) : [];
  const suffered = [...episodesOf(result).map(one => one.operation), ...failingOf(result).map(({name}) => name)]
    .filter(name => !limited.includes(name));
  return isMissed(result) || [suffered, result.overloads, stuckMoves(result)].some(({length}) => length > 0);
}

/** The p99 of the slowest operation, the errors of all, the longest outage, and the longest queue that still grows. */
export function figuresOf(result: Result) {
  const {operations, overloads} = result;
  // A system that refuses a part of its load by a rate limit is not down.
  const episodes = result.episodes.filter(({operation}) =>
    !operations.some(one => one.name === operation && isOnlyLimited(one) && (one.requests.error_ratio ?? 0) < 1));
  const ended = operations.map(({requests: {arrived, in_flight: open}}) => arrived - open);
  const total = ended.reduce((sum, count) => sum + count, 0);
  const failed = operations.reduce((sum, {requests}, index) => sum + (requests.error_ratio ?? 0) * ended[index], 0);
  const p99s = operations.filter((_, index) => ended[index] > 0).map(({estimates, latency}) =>
    ({ofAll: estimates.find(({name}) => name === 'p99')?.value ?? null, ofReplies: latency.p99_ns ?? 0}));
  return {
    p99: Math.max(0, ...p99s.map(({ofAll, ofReplies}) => ofAll ?? ofReplies)),
    // A percentile that lies among failed requests has no value.
    isOfSuccesses: p99s.some(({ofAll}) => ofAll === null),
    errors: total > 0 ? failed / total : undefined,
    outage: Math.max(0, ...episodes.map(({down_ns: down}) => down)),
    isDown: episodes.some(one => isOpen(one) && one.down_ns > 0),
    backlog: Math.max(0, ...overloads.map(({waiting}) => waiting)),
  };
}

function eventText({verb, target, text, since_ns: since}: Result['timeline'][number], names: Names): string {
  return `At ${timeOf(since)}, ${verb in DEEDS ? `${names.server(target)} ${DEEDS[verb]}` : `"${text}" happened`}`;
}

/** The rates of an overload are those of one resource, which may get only a part of what the arrow to its box has. */
function excessText(overload: Result['overloads'][number], names: Names): string {
  const {component, address, resource, capacity_per_s: capacity} = overload;
  const [gets, serves] = [overload.arrivals_per_s, capacity].map(rate => withUnit(rate, '1/s'));
  const worker = names.worker(component, resource);
  if (worker) {
    // Workers cannot do more than their capacity, so a busier arrow also leads to others.
    return names.delivered(component, resource) > RATE_TOLERANCE * capacity
      ? `the busiest server of ${worker} gets ${gets} of the messages of ${component}, but can only do ${serves}`
      : `${component} gets ${gets}, but the workers of ${worker} can only do ${serves}`;
  }
  if (['', 'cores'].includes(resource)) {
    return `${names.server(address)} gets ${gets}, but its ${resource || 'servers'} can only do ${serves}`;
  }
  const place = /^partition(_\d+)?$/.test(resource) ? `busiest ${resourceInWords(resource)} of ${component}`
    : `${resourceInWords(resource)} of ${names.server(address)}`;
  return `${gets} reach the ${place}, which can only do ${serves}`;
}

function overloadText(overload: Result['overloads'][number], result: Result, names: Names): string {
  const fault = result.timeline.find(({text, planned}) => text === overload.cause && !planned);
  // A fault may have taken the reserve away, although only a later load began the overload.
  const other = lastingFaults(result).at(-1);
  const opening = fault ? `${eventText(fault, names)}. Since then, work`
    : other ? `${eventText(other, names)}. Now work` : 'Work';
  return `${opening} piles up, because ${excessText(overload, names)}.`;
}

function faultText(event: Result['timeline'][number], result: Result, names: Names): string {
  const episodes = episodesOf(result).filter(one => result.timeline[one.began_with ?? -1] === event);
  const effect = episodes.length === 0 ? 'requests suffered' : episodes.some(isOpen) ? 'users suffer from then on'
    : `users suffered for ${duration(Math.max(...episodes.map(one => one.until_ns - one.since_ns)))}`;
  return `${eventText(event, names)}, and ${effect}.`;
}

/** Empty if the run shows no cause. */
function urgentCauseOf(result: Result, names: Names): string {
  const cause: Cause | undefined = [...missedCauses(result), ...result.causes].find(({kind}) => kind !== 'unsure');
  const overload = result.overloads.find(({component, capacity_per_s: capacity}) =>
    capacity && (!cause || (cause.kind === 'resource' && cause.component === component)));
  const episode = episodesOf(result).find(isOpen) ?? episodesOf(result).at(0);
  const event = cause ? cause.kind === 'fault' && result.timeline.find(({text}) => text === cause.event)
    : result.timeline[episode?.began_with ?? -1];
  if (overload) return overloadText(overload, result, names);
  if (event) return faultText(event, result, names);
  if (cause?.kind === 'resource') {
    const worker = names.worker(cause.component, cause.resource);
    const limit = worker ? 'workers' : resourceInWords(cause.resource) || 'capacity';
    return `The limit is the ${limit} of ${worker ?? cause.component}.`;
  }
  if (!cause || !(cause.kind in MECHANISMS)) return '';
  return `Requests suffer because ${MECHANISMS[cause.kind]} ${cause.component}.`;
}

/** The most urgent cause, and a move that never ends. */
export function causeOf(result: Result, names: Names): string {
  const stuck = stuckMoves(result).slice(0, 1)
    .map(({component}) => `The move of ${component} never ends, because its copy cannot catch up with the writes.`);
  return [urgentCauseOf(result, names), ...stuck].filter(Boolean).join(' ') || 'This run does not show one cause.';
}

/** Nothing if the harm has ended by itself. */
function recoveryOf(result: Result, isQueue: (component: string) => boolean): Aim | undefined {
  const written = result.duration_ns / 1e9;
  const faults = result.timeline.filter(({happened, planned}) => happened && !planned);
  const stuck = stuckMoves(result);
  const events = stuck.length > 0 ? result.timeline.filter(({happened}) => happened) : faults;
  const from = Math.max(0.8 * written, ...events.map(one => Math.ceil(one.since_ns / 1e9 + RECOVERY_SECONDS)));
  const late = (target: string) => `(${target}, after ${Number(from.toPrecision(6))}s)`;
  const episodes = episodesOf(result);
  const open = episodes.filter(isOpen);
  const steady = failingOf(result).map(({name}) => name).filter(name => !episodes.some(one => one.operation === name));
  const objectives = [...new Set([
    ...[...open.map(one => one.operation), ...steady].map(name => `error_rate${late(name)} < ${percent(ERRORS_MAX)}`),
    ...open.flatMap(one => one.slow > 0 && one.slow_after_ns
      ? `p99${late(one.operation)} < ${duration(one.slow_after_ns)}` : []),
    ...result.overloads.map(({component}) =>
      isQueue(component) ? `lag${late(component)} < 100ms` : `utilisation${late(component)} < 90%`),
    ...stuck.filter(({kind}) => kind === 'resharding').map(({component}) => `moving(${component}) == 0%`)])];
  const isShort = events.length > 0 && from + WATCHED_SECONDS > written;
  return objectives.length === 0 ? undefined : {objectives, seconds: isShort ? from + WATCHED_SECONDS : undefined,
    promise: faults.length > 0 ? 'the system recovers' : 'the system keeps up'};
}

/** For harm that has ended. */
function reliefOf(result: Result): Aim {
  return {promise: 'fewer users suffer', objectives: [...new Set(episodesOf(result).flatMap(episode => {
    const {operation, failed, slow, slow_after_ns: limit} = episode;
    if (slow > failed && limit) return `p99(${operation}) < ${duration(limit)}`;
    const ratio = result.operations.find(({name}) => name === operation)?.requests.error_ratio;
    return ratio ? `error_rate(${operation}) < ${percent(ratio / 2)}` : [];
  }))]};
}

export const OWN_AIM: Aim = {promise: 'a missed objective holds'};

/** In the order in which to try them. An objective over the whole run often rules out any failover, so it waits. */
export function aimsOf(result: Result, isQueue: (component: string) => boolean): Aim[] {
  const recovery = recoveryOf(result, isQueue);
  if (!isMissed(result)) return [recovery ?? reliefOf(result)].filter(({objectives}) => objectives!.length > 0);
  const isBroken = result.causes.some(({kind}) => kind === 'fault');
  return !recovery ? [OWN_AIM] : isBroken ? [recovery, OWN_AIM] : [OWN_AIM, recovery];
}
