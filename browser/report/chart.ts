// Draws a chart of reports/html/chart.h with uPlot.
import uPlot from 'uplot';
import type {Clock, Period} from './clock';
import {colour, html, nthColour, setText, tinted} from './dom';
import {RIBBON, SKIPPED_LABEL, ribbonHatch, ribbonOutline} from './skipped';
import {moment, withUnit} from './units';

interface Axis {
  name: string;
  unit: string;
  log: boolean;
  /** The names of the values 0, 1, 2, ... */
  labels?: string[];
}

interface Series {
  name: string;
  /** Missing if the series before has the same. */
  x?: number[];
  y: (number | null)[];
  style: 'line' | 'marked' | 'points' | 'dashed' | 'area';
  tone: string;
}

export interface ChartData {
  x: Axis;
  y: Axis;
  series: Series[];
  limits: {name: string; value: number; onX: boolean}[];
  overTime: boolean;
  small: boolean;
  skipped: Period[];
}

const TONES: Record<string, string> =
  {main: 'data', light: 'data-2', soft: 'soft', good: 'ok', warm: 'warm-bar', bad: 'bad-fill'};
const FAMILY = 'Inter, system-ui, sans-serif';
/** A smaller share of skipped time in a window may come from the rounding of its edges. */
const LEAST_SKIPPED_SHARE = 0.01;

/** One row of x and one for each series. A logarithmic axis cannot show 0, so 0 is a gap there. */
function tableOf(data: ChartData): uPlot.AlignedData {
  let x: number[] = [];
  const points = data.series.map(series => {
    x = series.x ?? x;
    return new Map(x.map((at, index) => [at, series.y[index] ?? null]));
  });
  const all = [...new Set(points.flatMap(one => [...one.keys()]))]
    .filter(at => Number.isFinite(at) && (!data.x.log || at > 0)).sort((a, b) => a - b);
  const shown = (y: number | null | undefined) => (data.y.log && y != null && y <= 0 ? null : y);
  return [all, ...points.map(one => all.map(at => shown(one.get(at))))];
}

function rangeOf(axis: Axis, values: number[]): [number, number] {
  if (axis.labels) return [-0.5, axis.labels.length - 0.5];
  const known = values.filter(value => Number.isFinite(value) && (!axis.log || value > 0));
  if (known.length === 0) return [axis.log ? 1 : 0, 10];
  const [low, high] = [Math.min(...known), Math.max(...known)];
  if (axis.log) return [low / 1.5, high * 1.5];
  return [Math.min(0, low * 1.08), high > 0 ? high * 1.08 : Number(low === 0)];
}

/** Powers of ten, with further marks in a short range. */
function logarithmicMarks(low: number, high: number): number[] {
  const factors = high / low < 4 ? [1, 1.5, 2, 3, 5, 7] : high / low < 60 ? [1, 2, 5] : [1];
  const marks = [];
  for (let power = Math.floor(Math.log10(low)); 10 ** power <= high; power += high / low > 1e5 ? 2 : 1) {
    marks.push(...factors.map(factor => factor * 10 ** power));
  }
  return marks.filter(mark => mark >= low && mark <= high);
}

function axisOf(axis: Axis, text: (value: number) => string): uPlot.Axis {
  return {
    stroke: () => colour('soft'),
    font: `13px ${FAMILY}`,
    labelFont: `13px ${FAMILY}`,
    label: axis.name || undefined,
    labelSize: 20,
    grid: {stroke: () => colour('line'), width: 1},
    ticks: {show: false},
    values: (_, marks) => marks.map(text),
    ...(axis.labels && {incrs: [1, 2, 3, 6, 12, 24, 60, 120]}),
    ...(axis.log && {splits: (_, __, low, high) => logarithmicMarks(low, high), filter: (_, marks) => marks}),
  };
}

/** The edge of a value's window lies halfway to its neighbour. `side` is -1 or 1. */
const edgeOf = (times: uPlot.AlignedData[0], at: number, side: number) =>
  (times[at] + (times[at + side] ?? 2 * times[at] - (times[at - side] ?? times[at]))) / 2;

/** A value over time holds for its whole window. A sloping line would show a change before its cause. */
const stepsOf: uPlot.Series.PathBuilder = (plot, index) => {
  const [times, values] = [plot.data[0], plot.data[index]];
  const [stroke, fill] = [new Path2D(), new Path2D()];
  const ground = plot.bbox.top + plot.bbox.height;
  const edge = (at: number, side: number) => plot.valToPos(edgeOf(times, at, side), 'x', true);
  values.forEach((value, at) => {
    if (value == null) return;
    const [left, right, y] = [edge(at, -1), edge(at, 1), plot.valToPos(value, 'y', true)];
    stroke[values[at - 1] == null ? 'moveTo' : 'lineTo'](left, y);
    stroke.lineTo(right, y);
    fill.rect(left, y, right - left, ground - y);
  });
  return {stroke, fill};
};

export class Chart {
  private readonly plot: uPlot;
  private readonly table: uPlot.AlignedData;
  private readonly colours: string[];
  private readonly readings: HTMLElement[];
  private readonly place = html('span', {class: 'at'});
  private readonly needle = html('div', {class: 'needle', hidden: ''});
  private chosen: number | null = null;

  /** `clock` is null unless the chart is over time. */
  constructor(figure: HTMLElement, width: number, private readonly data: ChartData,
    private readonly clock: Clock | null) {
    this.table = tableOf(data);
    let next = 0;
    this.colours = data.series.map(series => TONES[series.tone] ?? nthColour(next++));
    this.readings = data.series.map(() => html('b'));
    const keys = data.series.map((series, index) => html('span', {},
      tinted(html('i', {class: series.style}), this.colours[index]), series.name, this.readings[index]));
    if (clock?.skipped.length) keys.push(html('span', {}, html('i', {class: 'skipped'}), SKIPPED_LABEL));
    const title = figure.querySelector('figcaption')?.textContent ?? '';
    const frame = html('div', {class: 'frame', tabindex: 0, role: 'img',
      'aria-label': `Chart: ${title}. The arrow keys read its values${clock ? '; plus and minus zoom' : ''}.`});
    figure.append(html('div', {class: 'legend'}, ...keys, this.place), frame);
    this.plot = new uPlot(this.options(width || 600), this.table, frame);
    this.plot.over.append(this.needle);
    this.listen(frame);
  }

  private xText(value: number): string {
    if (this.data.x.labels) return this.data.x.labels[value] ?? '';
    return this.clock ? moment(value, 6) : withUnit(value, this.data.x.unit, true);
  }

  private options(width: number): uPlot.Options {
    const {data, clock} = this;
    const limits = (onX: boolean) => data.limits.filter(limit => limit.onX === onX).map(limit => limit.value);
    const xRange = rangeOf(data.x, [...this.table[0], ...limits(true)]);
    const isWord = /^[a-z]{3,}/.test(data.y.unit) && data.y.unit !== 'ratio';
    const isWhole = isWord && data.series.every(series => series.y.every(y => y === null || Number.isInteger(y)));
    const ribbon = clock?.skipped.length ? RIBBON.space : 0;
    return {
      width,
      height: (data.small ? 150 : clock || data.x.labels ? 200 : 280) + ribbon,
      padding: [10, 16, 0, 0],
      legend: {show: false},
      cursor: {y: false, drag: {x: Boolean(clock), setScale: false, dist: 6}, sync: clock ? {key: 'time'} : undefined},
      scales: {
        x: {time: false, distr: data.x.log ? 3 : 1, range: () => (clock ? [clock.from, clock.to] : xRange)},
        y: {distr: data.y.log ? 3 : 1, range: (_, low, high) => rangeOf(data.y, [low, high, ...limits(false)])},
      },
      axes: [
        {...axisOf(data.x, value => this.xText(value)), size: 28 + ribbon, gap: 5 + ribbon, space: 70,
          grid: {show: !clock, stroke: () => colour('line'), width: 1}},
        {...axisOf(data.y, value => withUnit(value, data.y.unit, true)), size: 62, space: 28,
          ...(isWhole && {incrs: [...Array(15).keys()].flatMap(power => [1, 2, 5].map(one => one * 10 ** power))})},
      ],
      series: [{}, ...data.series.map((series, index) => this.seriesOf(series, index))],
      hooks: {
        drawClear: [plot => this.drawBands(plot), plot => this.drawSkipped(plot)],
        draw: [plot => this.drawLimits(plot), () => this.showMoment()],
        setCursor: [plot => this.read(plot.cursor.idx ?? this.chosen)],
        setSelect: [plot => this.zoomToSelection(plot)],
      },
    };
  }

  private seriesOf(series: Series, index: number): uPlot.Series {
    const stroke = () => colour(this.colours[index]);
    const hasPoints = series.style === 'marked' || series.style === 'points';
    const values = this.table[index + 1];
    // A value between two gaps has no line.
    const alone = [...values.keys()].filter(at => values[at] != null && values[at - 1] === null &&
      values[at + 1] === null);
    return {
      stroke,
      width: series.style === 'area' ? 1.5 : 2,
      dash: series.style === 'dashed' ? [5 * devicePixelRatio, 4 * devicePixelRatio] : undefined,
      fill: series.style === 'area' ? () => `${stroke()}40` : undefined,
      points: {show: hasPoints, size: hasPoints ? 8 : 4, fill: stroke, filter: hasPoints ? null : alone},
      ...(this.clock && this.data.series.some(one => one.style === 'area') && {paths: stepsOf}),
      ...(this.data.x.labels && {paths: stepsOf}),
      ...(series.style === 'points' && {paths: () => null}),
    };
  }

  private drawBands(plot: uPlot): void {
    if (!this.clock) return;
    const {ctx, bbox} = plot;
    const shade = (since: number, until: number, name: string) => {
      const left = Math.max(bbox.left, plot.valToPos(since, 'x', true));
      const right = Math.min(bbox.left + bbox.width, plot.valToPos(until, 'x', true));
      ctx.fillStyle = colour(name);
      if (right >= left) ctx.fillRect(left, bbox.top, Math.max(right - left, 2), bbox.height);
    };
    ctx.save();
    if (this.clock.warmUp > 0) shade(0, this.clock.warmUp, 'wash');
    ctx.globalAlpha = 0.55;
    this.clock.bands.forEach(band => shade(band.since, band.until, 'fault'));
    ctx.restore();
  }

  private drawSkipped({ctx, bbox}: uPlot): void {
    if (!this.clock?.skipped.length) return;
    const pixel = devicePixelRatio;
    const width = bbox.width / pixel;
    ctx.save();
    ctx.translate(bbox.left, bbox.top + bbox.height + (RIBBON.space - RIBBON.height) * pixel);
    ctx.scale(pixel, pixel);
    ctx.clip(new Path2D(ribbonOutline(this.clock, width)));
    ctx.fillStyle = colour('track');
    ctx.fillRect(0, 0, width + 1, RIBBON.height);
    ctx.strokeStyle = colour('soft');
    ctx.lineWidth = 1;
    ctx.setLineDash([]);
    ctx.stroke(new Path2D(ribbonHatch(width)));
    ctx.restore();
  }

  private drawLimits(plot: uPlot): void {
    const {ctx, bbox} = plot;
    const pixel = devicePixelRatio;
    ctx.save();
    ctx.font = `600 ${13 * pixel}px ${FAMILY}`;
    ctx.textBaseline = 'alphabetic';
    ctx.fillStyle = colour('ink');
    let row = 0;
    for (const limit of this.data.limits) {
      const at = plot.valToPos(limit.value, limit.onX ? 'x' : 'y', true);
      if (limit.onX && (at < bbox.left || at > bbox.left + bbox.width)) continue;
      const [x, y] = limit.onX ? [at, bbox.top] : [bbox.left, at];
      ctx.strokeStyle = colour('ink');
      ctx.lineWidth = pixel;
      ctx.setLineDash([2 * pixel, 4 * pixel]);
      ctx.beginPath();
      ctx.moveTo(x, y);
      ctx.lineTo(limit.onX ? x : x + bbox.width, limit.onX ? y + bbox.height : y);
      ctx.stroke();
      const isLeft = x > bbox.left + bbox.width / 2;
      const label: [string, number, number] = [limit.name, x + (isLeft ? -6 : 6) * pixel,
        y + (limit.onX ? 14 + 16 * row++ : y - bbox.top < 8 * pixel ? 15 : -5) * pixel];
      ctx.textAlign = isLeft ? 'right' : 'left';
      ctx.setLineDash([]);
      ctx.strokeStyle = colour('paper');
      ctx.lineWidth = 3 * pixel;
      ctx.strokeText(...label);
      ctx.fillText(...label);
    }
    ctx.restore();
  }

  private zoomToSelection(plot: uPlot): void {
    const {left, width} = plot.select;
    if (width > 0 && plot.cursor.event) this.clock?.zoom(plot.posToVal(left, 'x'), plot.posToVal(left + width, 'x'));
    plot.setSelect({left: 0, top: 0, width: 0, height: 0}, false);
  }

  /** A value is an estimate even if only a part of its window was skipped. */
  private isEstimated(index: number): boolean {
    const [since, until] = [-1, 1].map(side => edgeOf(this.table[0], index, side));
    return this.clock !== null && (this.clock.isSkipped(this.table[0][index]) ||
      this.clock.skippedWithin(since, until) > LEAST_SKIPPED_SHARE * (until - since));
  }

  private read(index: number | null): void {
    // A small chart hides its place, so each value also gets a sign.
    const [sign, remark] = index !== null && this.isEstimated(index) ? ['≈', ', estimated'] : ['', ''];
    setText(this.place, index === null ? '' : `at ${this.xText(this.table[0][index])}${remark}`);
    this.readings.forEach((reading, series) => {
      const value = index === null ? null : this.table[series + 1][index];
      const {unit} = this.data.y;
      const isNamed = this.data.series[series].name === unit;
      setText(reading, index === null ? '' : value == null ? '–' : sign + withUnit(value, unit, isNamed));
    });
  }

  private showMoment(): void {
    const now = this.clock ? this.clock.now : this.chosen === null ? null : this.table[0][this.chosen];
    const {min = 0, max = 0} = this.plot.scales.x;
    this.needle.hidden = now === null || now < min || now > max;
    if (now === null) return;
    this.needle.style.transform = `translateX(${this.plot.valToPos(now, 'x')}px)`;
    this.chosen = this.plot.valToIdx(now);
    this.read(this.chosen);
  }

  private press(key: string): boolean {
    const step = {ArrowLeft: -1, ArrowRight: 1}[key];
    const factor = {'+': 0.5, '=': 0.5, '-': 2}[key];
    if (step) {
      this.chosen = Math.min(this.table[0].length - 1, Math.max(0, (this.chosen ?? -step) + step));
      this.clock?.move(this.table[0][this.chosen]);
      this.showMoment();
    } else if (factor) {
      this.clock?.zoomBy(factor);
    }
    return Boolean(step ?? factor);
  }

  private listen(frame: HTMLElement): void {
    const {plot, clock} = this;
    new ResizeObserver(() => {
      const width = frame.clientWidth;
      if (width > 0 && width !== plot.width) plot.setSize({width, height: plot.height});
    }).observe(frame);
    // A canvas keeps its colours, and paper gets the light ones.
    for (const medium of ['print', '(prefers-color-scheme: dark)']) {
      matchMedia(medium).addEventListener('change', () => plot.batch(() => plot.redraw(true, true)));
    }
    frame.addEventListener('keydown', event => {
      if (!event.ctrlKey && !event.metaKey && !event.altKey && this.press(event.key)) event.preventDefault();
    });
    if (!clock) return;
    clock.whenMoved(() => this.showMoment());
    clock.whenZoomed(() => plot.setScale('x', {min: clock.from, max: clock.to}));
    plot.over.addEventListener('click', event => clock.move(plot.posToVal(event.offsetX, 'x')));
    plot.over.addEventListener('dblclick', () => clock.zoom(0, clock.duration));
  }
}
