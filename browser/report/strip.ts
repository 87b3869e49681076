// The time slider, on a picture of the run: its requests, the leaders of the open component, events and decisions.
import type {Clock} from './clock';
import {ROLES, type Component, type Mark, type ReplayData} from './data';
import {html, nthColour, svg, tinted} from './dom';
import {nameWithin} from './moment';
import {RIBBON, SKIPPED_LABEL, ribbonHatch, ribbonOutline} from './skipped';
import {moment, shortened} from './units';

const REQUESTS = 40;
const ROW = 22;
const LETTER = 6.6;
const SWATCH = 14;

interface Reign {
  since: number;
  until: number;
  name: string;
  term: number;
}

/** The leaders of the shard that has had most of them. */
function reignsOf(data: ReplayData, component: Component): Reign[] {
  const shards = new Map<number, Reign[]>();
  component.insides.forEach(([frame, inside], index) => {
    const since = data.times[frame];
    const until = data.times[component.insides[index + 1]?.[0]] ?? data.duration;
    for (const [number, , members] of inside.shards ?? []) {
      const [leader] = members.filter(([, role]) => ROLES[role] === 'leader').sort((one, other) => other[2] - one[2]);
      const reigns = shards.get(number) ?? [];
      const last = reigns.at(-1);
      if (leader && last?.until === since && last.term === leader[2]) last.until = until;
      else if (leader) reigns.push({since, until, name: component.names[leader[0]], term: leader[2]});
      shards.set(number, reigns);
    }
  });
  const terms = (reigns: Reign[]) => new Set(reigns.map(reign => reign.term)).size;
  return [...shards.values()].reduce((one, other) => (terms(other) > terms(one) ? other : one), []);
}

export const classOf = ({type}: Mark) => (type === 'fault' || type === 'event' ? `is-${type}` : 'is-decision');

/** `id` must be unique in the page. */
function ribbon(id: string, outline: string, x: number, y: number, width: number): SVGElement {
  return svg('g', {class: 'ribbon', transform: `translate(${x} ${y})`},
    svg('clipPath', {id}, svg('path', {d: outline})),
    svg('g', {'clip-path': `url(#${id})`}, svg('rect', {width, height: RIBBON.height}),
      svg('path', {class: 'hatch', d: ribbonHatch(width)})));
}

export class Strip {
  readonly slider = html('input', {type: 'range', step: 'any', 'aria-label': 'Moment of the run'});
  private readonly picture = svg('svg', {'aria-hidden': 'true'});
  private readonly needle = html('div', {class: 'needle'});
  readonly element = html('div', {class: 'strip'}, this.picture, this.needle, this.slider);
  private width = 0;

  constructor(private readonly data: ReplayData, private readonly clock: Clock) {
    this.slider.addEventListener('input', () => clock.move(this.slider.valueAsNumber));
    this.picture.addEventListener('click', event => {
      const mark = (event.target as Element).closest('[data-time]');
      if (mark) clock.move(Number(mark.getAttribute('data-time')));
    });
  }

  private x(time: number): number {
    const {from, to} = this.clock;
    return Math.max(0, Math.min(1, (time - from) / (to - from))) * this.width;
  }

  private requests(): SVGElement[] {
    const {requests} = this.data;
    const most = Math.max(1, ...requests.map(([, , answered, failed]) => answered + failed));
    const area = (name: string, countOf: (window: typeof requests[number]) => number) =>
      svg('path', {class: name, d: requests.map(window => `M${this.x(window[0])} ${REQUESTS}` +
        `v${-(REQUESTS - 4) * countOf(window) / most}H${this.x(window[1])}V${REQUESTS}Z`).join('')});
    return [area('answered', ([, , answered, failed]) => answered + failed), area('failing', window => window[3]),
      svg('text', {x: 8, y: REQUESTS - 7, class: 'over'}, shortened(this.data.operation, 30))];
  }

  /** The ribbon lies below the requests, and its legend at their right end. */
  private skipped(): SVGElement[] {
    const {clock, width} = this;
    if (clock.skipped.length === 0) return [];
    return [ribbon('skipped-time', ribbonOutline(clock, width), 0, REQUESTS + RIBBON.space - RIBBON.height, width),
      ribbon('skipped-key', `M0 0H${SWATCH}V${RIBBON.height}H0Z`, width - 8 - SWATCH, REQUESTS - 14, SWATCH),
      svg('text', {x: width - 14 - SWATCH, y: REQUESTS - 7, class: 'over', 'text-anchor': 'end'}, SKIPPED_LABEL)];
  }

  private leaders(component: Component, reigns: Reign[], y: number): SVGElement[] {
    return reigns.map(({since, until, name, term}) => {
      const [x, width] = [this.x(since), this.x(until) - this.x(since)];
      const who = nameWithin(component, name);
      const text = [`${who} leads, term ${term}`, who, who.match(/\d+$/)?.[0] ?? '']
        .find(one => one.length * LETTER + 12 < width);
      return tinted(svg('g', {class: 'reign'}, svg('rect', {x, y: y + 4, width, height: ROW - 4, rx: 3}),
        text && svg('text', {x: x + 7, y: y + 17.5}, text)), nthColour(term - 1));
    });
  }

  /** A label stands to the right of its mark, as far as there is space. Of marks that overlap, the first has it. */
  private marks(y: number): SVGElement[] {
    const shown = this.data.marks.filter(({time}) => time >= this.clock.from && time <= this.clock.to);
    const drawn = shown.map((mark, index) => {
      const x = this.x(mark.time);
      const next = shown.slice(index + 1, index + 20).find(one => this.x(one.time) > x + 5) ?? shown[index + 20];
      const isFirst = index === 0 || this.x(shown[index - 1].time) + 5 < x;
      const letters = isFirst ? Math.floor((this.x(next?.time ?? Infinity) - x - 20) / LETTER) : 0;
      return svg('g', {class: `mark ${classOf(mark)}`, transform: `translate(${x} ${y})`, 'data-time': mark.time},
        svg('title', {}, `${moment(mark.time)}: ${mark.text}`), svg('path', {d: 'M0-7L7 0L0 7L-7 0Z'}),
        letters >= 12 && svg('text', {x: 13, y: 4.5}, shortened(mark.headline, letters)));
    });
    // Faults lie on top of the decisions that follow them.
    return [false, true].flatMap(isFault => drawn.filter((_, index) => (shown[index].type === 'fault') === isFault));
  }

  private times(y: number): SVGElement[] {
    const {from, to} = this.clock;
    const least = (to - from) * 80 / this.width;
    const unit = to >= 3600 && least > 30 ? (least > 1800 ? 3600 : 60) : 1;
    const power = unit * 10 ** Math.floor(Math.log10(least / unit));
    const step = power * ([1, 2, 5].find(factor => factor * power >= least) ?? 10);
    const texts = [];
    for (let count = Math.ceil(from / step); count * step <= to; ++count) {
      const x = this.x(count * step);
      const anchor = x < 20 ? 'start' : x > this.width - 20 ? 'end' : 'middle';
      texts.push(svg('text', {x, y, class: 'tick', 'text-anchor': anchor}, moment(count * step, 6)));
    }
    return texts;
  }

  draw(width: number, component?: Component): void {
    this.width = width;
    const reigns = component ? reignsOf(this.data, component) : [];
    const leadersAt = REQUESTS + (this.clock.skipped.length > 0 ? RIBBON.space : 0);
    const marksAt = leadersAt + (reigns.length > 0 ? ROW : 0);
    const timesAt = marksAt + (this.data.marks.length > 0 ? ROW + 2 : 0);
    this.picture.setAttribute('viewBox', `0 0 ${width} ${timesAt + 18}`);
    this.picture.replaceChildren(svg('rect', {class: 'ground', width, height: REQUESTS}), ...this.requests(),
      ...this.skipped(), ...component ? this.leaders(component, reigns, leadersAt) : [],
      ...this.marks(marksAt + 13), ...this.times(timesAt + 15));
    this.slider.style.height = `${marksAt + 8}px`;
    this.slider.min = String(this.clock.from);
    this.slider.max = String(this.clock.to);
  }

  show(time: number): void {
    this.slider.value = String(time);
    this.slider.setAttribute('aria-valuetext', moment(time) + (this.clock.isSkipped(time) ? ', estimated' : ''));
    this.needle.style.transform = `translateX(${this.x(time)}px)`;
  }
}
