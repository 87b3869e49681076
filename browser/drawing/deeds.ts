// A changed setting as an action, such as "Give sql 9 cores".
import {counted} from '../report/units.ts';
import type {Remedy} from '../workplace/result.ts';
import {valueAt} from '../workplace/schema.ts';
import type {Language, Path} from '../workplace/schema.ts';
import {isWithin} from './design.ts';
import type {Design, Part} from './design.ts';
import {wordsOf} from './values.ts';

type Change = Remedy['changes'][number];

/** The keys that count the things of their name. */
const COUNTS = ['cores', 'nodes', 'brokers', 'partitions', 'servers', 'workers', 'connections'];
const NAMES: Record<string, string> = {breaker: 'circuit breaker', limit: 'limit of open calls'};

const nameOf = (path: Path) => path.filter(step => typeof step === 'string')
  .map(key => Object.hasOwn(NAMES, key) ? NAMES[key] : wordsOf(key)).join(' ');

/** The action for any key. `name` is that of the key, and `subject` has it. */
function plainDeed(name: string, subject: string, {from, to}: Change): string {
  if (to === 'null') return `Remove the ${name} of ${subject}`;
  if (to === '{}') return `Give ${subject} ${/^[aeiou]/.test(name) ? 'an' : 'a'} ${name}`;
  const [[, old, oldUnit], [, next, unit]] = [from, to].map(text => text.match(/^([\d.]+)(\D*)$/) ?? []);
  const verb = !old || !next || unit !== oldUnit ? 'Change' : Number(next) > Number(old) ? 'Raise' : 'Lower';
  return `${from ? verb : 'Set'} the ${name}${subject && ` of ${subject}`} to ${wordsOf(to)}`;
}

/** The action for a key of a part that counts something. Empty for other keys. */
function growthOf(design: Design, language: Language, part: Part, key: string, {from, to}: Change): string {
  const [old, count] = [Number(from || 1), Number(to)];
  if (!Number.isInteger(count) || !(count > old)) return '';
  if (key === 'shards') return `Split ${part.id} into ${count} shards`;
  if (COUNTS.includes(key)) return `Give ${part.id} ${count} ${key}`;
  if (key !== 'replicas' || part.keys.consumers) return '';
  // The replicas of a store include its primary.
  if (!language.keys(design.data, part.path).some(({name}) => name === 'replication')) {
    return `Give ${part.id} ${count} servers`;
  }
  return `Give ${part.id} ${old > 1 ? counted(count - old, 'more replica') : count > 2 ? `${count - 1} replicas`
    : 'a replica'}`;
}

function deedOf(design: Design, language: Language, change: Change): string {
  const path = design.pathOf(change.key);
  const part = design.parts.findLast(one => one.path.length > 0 && isWithin(path, one.path));
  if (!part) return plainDeed(nameOf(path.slice(Number(path[0] === 'params'))), '', change);
  const call = design.links.findLast(link => link.to && link.path.at(-1) === 'call'
    && isWithin(path, link.path.slice(0, -1)));
  const keys = path.slice(call ? call.path.length - 1 : part.path.length);
  if (!call) {
    return (keys.length === 1 && growthOf(design, language, part, String(keys[0]), change))
      || plainDeed(nameOf(keys), part.id, change);
  }
  if (!['workers', 'workers_each'].includes(String(keys[0])) || !call.to!.keys.on) {
    return plainDeed(nameOf(keys), `the calls from ${part.id} to ${call.to!.id}`, change);
  }
  const isEach = keys[0] === 'workers_each' || valueAt(design.data, [...call.path.slice(0, -1), 'group']);
  return `Give ${isEach ? 'each server of ' : ''}${call.to!.id} ${change.to} workers`;
}

export function deedsOf(design: Design, language: Language, changes: Change[]): string {
  return changes.map(change => deedOf(design, language, change))
    .map((deed, index) => index === 0 ? deed : deed[0].toLowerCase() + deed.slice(1)).join(', and ');
}
