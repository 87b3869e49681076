// The load that a box shows during a run, and what it is the load of.
import {h} from 'preact';
import type {ComponentChild} from 'preact';
import {loadText, moment as momentText} from '../report/units.ts';
import {resourceInWords} from '../report/words.ts';
import type {Board} from './board.ts';
import type {Part} from './design.ts';

export const shareText = (busy: number): string => busy >= 10 ? `${Math.round(busy)}×` : loadText(busy);
/** The judge rounds up, so that a load above its limit never looks allowed. */
export const judgedText = (busy: number): string => shareText(Math.ceil(100 * busy) / 100);

const busiestOf = <Load extends {busy: number}>(loads: Load[]): Load | undefined =>
  loads.toSorted((one, other) => other.busy - one.busy).at(0);

/** The busiest resource of some parts at the real size, if the round that plays has one. */
export function realLoadOf({design, playback}: Board, parts: Part[]): {resource: string, busy: number} | undefined {
  return busiestOf(playback.run?.round?.real_loads?.filter(load => parts.includes(design.ownerOf(load)!)) ?? []);
}

/** The figure of the box with its condition, for the panel. Requires: the run has a moment. */
export function playedLoadView(board: Board, part: Part): ComponentChild {
  const moment = board.playback.moment!;
  const servers = board.playback.componentsOf([part]).flatMap(({instances}) => instances);
  if (servers.every(({resources}) => resources.length === 0)) return null;
  const real = realLoadOf(board, [part]);
  const now = busiestOf(servers.flatMap(server => moment.loads(server)));
  const time = `At ${momentText(moment.time, 1)}`;
  const [condition, figure] = real ? [`At the real size, ${resourceInWords(real.resource)}`, judgedText(real.busy)]
    : now ? [`${time}, ${now.name}${servers.length > 1 ? ' of the busiest server' : ''}`, loadText(now.busy)] : [time];
  return [h('h3', {}, 'In this run'),
    h('p', {}, `${condition}: `, figure ? h('b', {}, `${figure} busy`) : 'not measured')];
}
