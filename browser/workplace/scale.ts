// Tells that the runs of a question are smaller than its story.
import type {Keys} from '../drawing/values.ts';
import type {JudgedRound} from './contents.ts';

export const SCALE_IN_WORDS = 'A round that is scaled down simulates a part of the load. '
  + 'It shows that you have enough servers only if it is also calculated for the real size.';

/** Follows the title of a round. Empty if the round has the size of the story, or no run. */
export function scaleOf({runs, real_loads: loads}: JudgedRound, {real, scale}: Keys): string {
  if (runs === 0 || !(real ?? scale)) return '';
  return loads?.length ? ' scaled down, then calculated for the real size' : ' scaled down';
}
