// The time that a run has skipped, whose figures are estimates. A hatched ribbon below each time axis marks it.
import type {Clock} from './clock';

export const SKIPPED_LABEL = 'skipped (estimated)';

/** The measures are in pixels. `space` includes the gap above the ribbon, and `pitch` is that of its lines. */
export const RIBBON = {height: 6, space: 8, pitch: 5};

/** The outline of the ribbon in the clock's period, as an SVG path. A short jump still gets one pixel. */
export function ribbonOutline({skipped, from, to}: Clock, width: number): string {
  const x = (time: number) => Math.max(0, Math.min(1, (time - from) / (to - from))) * width;
  return skipped.filter(({since, until}) => until > from && since < to)
    .map(({since, until}) => `M${x(since)} 0h${Math.max(1, x(until) - x(since))}v${RIBBON.height}H${x(since)}Z`)
    .join('');
}

/** The hatch of a whole ribbon, as an SVG path. The outline clips it. */
export function ribbonHatch(width: number): string {
  const {height, pitch} = RIBBON;
  return Array.from({length: Math.ceil((width + height) / pitch) + 1},
    (_, line) => `M${line * pitch} 0l${-height} ${height}`).join('');
}
