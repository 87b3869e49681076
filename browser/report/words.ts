// The end of a fault in words. The data of the replay quotes its line of the timeline.
import type {Mark, ReplayData} from './data';
import {nameWithin} from './moment';

const ENDINGS = new Map([['kill', 'came back'], ['isolate', 'was connected again'], ['slow', 'was fast again'],
  ['pause', 'went on']]);

/** `The end of "kill rows.shard[4].node[0]"` becomes "rows shard 4 node 0 came back". Other marks stay. */
export function inWords(data: ReplayData): ReplayData {
  const placeOf = (address: string) => {
    const owner = data.components.find(({name}) => address.startsWith(`${name}.`));
    return owner ? `${owner.name} ${nameWithin(owner, address)}` : address.replace(/[[\].]+/g, ' ').trim();
  };
  const reworded = (mark: Mark) => {
    const [, verb, address] = mark.text.match(/^The end of "(partition|\w+(?= \S+(?: to \S+)?"$)) ([^\s",]+)/) ?? [];
    const text = verb === 'partition' ? `The partition of ${placeOf(address)} ended`
      : ENDINGS.has(verb) && `${placeOf(address)} ${ENDINGS.get(verb)}`;
    return text ? {...mark, text, headline: text} : mark;
  };
  return {...data, marks: data.marks.map(reworded)};
}
