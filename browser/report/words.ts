// The labels of the replay in words. Its data has addresses, names of resources and lines of the timeline.
import type {Mark, ReplayData} from './data';
import {nameWithin} from './moment';

/** An event without a beginning here arrives as a sentence. */
const EVENTS: [line: RegExp, beginning: string, end?: string][] = [
  [/^(?:kill|crash) (\S+)/, '', '$1 came back'],
  [/^isolate (\S+)/, '', '$1 was connected again'],
  [/^slow link of (\S+)/, '', 'the network link of $1 was fast again'],
  [/^slow (\S+)/, '', '$1 was fast again'],
  [/^pause (\S+)/, '', '$1 went on'],
  [/^resume (\S+)/, '$1 went on'],
  [/^partition (\S+) \| (\S+)/, '$1 and $2 lost contact', '$1 and $2 were connected again'],
  [/^partition (\S+) -> (\S+)/, '$1 could no longer reach $2', '$1 could reach $2 again'],
  [/^heal\b.*/, 'all partitions ended'],
  [/^degrade (\S+) -> (\S+)/, 'the line from $1 to $2 got worse', 'the line from $1 to $2 recovered'],
  [/^degrade (\S+) - (\S+)/, 'the line between $1 and $2 got worse', 'the line between $1 and $2 recovered'],
  [/^degrade (\S+)/, 'the network of $1 got worse', 'the network of $1 recovered'],
  [/^drift clock of (\S+)/, 'the clock of $1 began to drift', 'the clock of $1 stopped drifting'],
  [/^step clock of (\S+)/, 'the clock of $1 jumped'],
  [/^add (\d+) to (\S+)/, '$2 grew by $1', '$2 shrank by $1'],
  [/^remove (\d+) from (\S+)/, '$2 shrank by $1', '$2 grew by $1'],
  [/^set (\S+)\.(\w+)/, 'the $2 of $1 changed', 'the $2 of $1 changed back'],
  [/^do (\S+)\.(\w+)/, '$1 began the action "$2"', '$1 ended the action "$2"'],
];

/** "workers_2" is "workers of consumer 2". */
export const resourceInWords = (name: string) => (name.startsWith('limit_') ? `calls to ${name.slice('limit_'.length)}`
  : name.replace(/^(workers|partition|batch_time)_(\d+)$/, '$1 of consumer $2').replace(/[_.]/g, ' '));

/** Each address in a text, such as "rows.shard[4].node[0]", becomes "rows shard 4 node 0". */
export function placesInWords(text: string, {components}: ReplayData): string {
  return text.replace(/\b\w+(?:\.\w+)*\[\d+\](?:\.\w+|\[\d+\])*/g, address => {
    const owner = components.find(({name}) => address.startsWith(`${name}.`));
    return (owner ? `${owner.name} ${nameWithin(owner, address)}` : address).replace(/[[\].]+/g, ' ').trim();
  });
}

function eventInWords(text: string): string {
  const ended = text.match(/^The end of "(.*)"$/)?.[1];
  const [line, beginning, end] = EVENTS.find(([one]) => one.test(ended ?? text)) ?? [];
  const words = ended ? end : beginning;
  return line && words ? (ended ?? text).replace(line, words) : text;
}

export function inWords(data: ReplayData): ReplayData {
  const reworded = (mark: Mark) => {
    const [text, headline] = [mark.text, mark.headline]
      .map(one => placesInWords(['fault', 'event'].includes(mark.type) ? eventInWords(one) : one, data));
    return {...mark, text, headline, detail: placesInWords(mark.detail, data)};
  };
  const components = data.components.map(component => ({...component, instances: component.instances.map(instance =>
    ({...instance, resources: instance.resources.map(one => ({...one, name: resourceInWords(one.name)}))}))}));
  return {...data, components, marks: data.marks.map(reworded)};
}
