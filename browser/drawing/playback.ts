// Plays the last run or round on the drawing, with the data of its report.
import {h} from 'preact';
import type {ComponentChild} from 'preact';
import type {ReplayData} from '../report/data.ts';
import {Moment} from '../report/moment.ts';
import {moment as momentText} from '../report/units.ts';
import {inWords, placesInWords} from '../report/words.ts';
import type {JudgedRound, RoundLine} from '../workplace/contents.ts';
import type {Showing} from '../workplace/replay.ts';
import type {Board} from './board.ts';
import {press} from './controls.ts';
import type {Part} from './design.ts';

const PLAY_SECONDS = 15;
const FRAME_MILLISECONDS = 100;
const EVENTS_SHOWN = 4;

function dataIn(report: string): ReplayData | undefined {
  return [...report.matchAll(/<script[^>]* class="data"[^>]*>(.*?)<\/script>/gs)]
    .filter(([, json]) => json.includes('"marksLeftOut":'))
    .map(([, json]) => inWords(JSON.parse(json) as ReplayData))[0];
}

function linesOf({lines, text, story = [], moment_ns}: JudgedRound): RoundLine[] {
  return lines ?? [text, ...story].map(one => ({text: one, moment_ns, components: []}));
}

export class Playback {
  private run?: Showing & {data: ReplayData, owners: (string | undefined)[]};
  /** Set while the drawing shows the run instead of the estimate. */
  private moment?: Moment;
  private timer?: number;
  /** The chosen line of the round's story. */
  private line?: RoundLine;

  constructor(private readonly board: Board) {}

  get isShown(): boolean {
    return this.moment !== undefined;
  }

  get isPlaying(): boolean {
    return this.timer !== undefined;
  }

  get summary(): string {
    if (this.run?.round?.real_loads?.length) return 'Boxes show the load at the real size, and arrows the small run.';
    const size = this.board.design.question.real ? ' This run has a part of the load and the fleet.' : '';
    return `Each box shows its busiest server.${size}`;
  }

  /** A report with a moment appears at once. */
  load(showing: Showing): void {
    const data = showing.version === this.board.desk.version ? dataIn(showing.report) : undefined;
    const owners = data?.components.map(({name}) => this.board.design.partInResult(name)?.id) ?? [];
    this.run = data && {...showing, data, owners};
    this.leave();
    if (this.run && showing.t !== undefined) this.moment = new Moment(this.run.data, showing.t);
    this.board.draw();
  }

  /** Shows the moment of the report beside the drawing. */
  follow(time: number): void {
    if (this.run?.version !== this.board.desk.version) return;
    this.leave();
    this.moment = new Moment(this.run.data, time);
    this.board.draw();
  }

  leave(): void {
    this.pause();
    this.moment = undefined;
  }

  stateOf(parts: Part[]): {busy?: number, trouble: string, isNamed: boolean} | undefined {
    const {moment} = this;
    if (!moment) return undefined;
    const instances = moment.data.components.filter((_, index) => this.isAmong(index, parts))
      .flatMap(component => component.instances).filter(one => moment.condition(one) !== 'absent');
    const isOwn = (name: string) => parts.some(({id}) => id === this.board.design.partInResult(name)?.id);
    const real = this.run!.round?.real_loads ?? [];
    const loads = (real.length > 0 ? real.filter(one => isOwn(one.component))
      : instances.flatMap(one => moment.loads(one))).map(({busy}) => busy);
    const troubles = ['down', 'cut off', 'paused', 'slow'].flatMap(condition => {
      const {length} = instances.filter(one => moment.condition(one) === condition);
      return length === 0 ? [] : instances.length === 1 ? condition : `${length} of ${instances.length} ${condition}`;
    });
    return {busy: loads.length > 0 ? Math.max(...loads) : undefined, trouble: troubles.join(', '),
      isNamed: this.line?.components.some(isOwn) ?? false};
  }

  /** Nothing for calls that do not cross the network. */
  ratesOf(from: Part[], to: Part[]): {sent: number, failed: number} | undefined {
    const rates = this.moment?.data.calls.filter(call => this.isAmong(call.from, from) && this.isAmong(call.to, to))
      .filter(call => call.sent.length > 0).flatMap(call => this.moment!.rates(call) ?? []) ?? [];
    return rates.length === 0 ? undefined
      : rates.reduce((sum, one) => ({sent: sum.sent + one.sent, failed: sum.failed + one.failed}));
  }

  /** The button that begins the replay, if the text has one. */
  offer(): ComponentChild {
    return this.run?.version === this.board.desk.version && !this.moment
      && press('▶ Play the run here', () => this.play(), {class: 'offer'});
  }

  view(): ComponentChild {
    const {data: {duration, marks}, round} = this.run!;
    const {time, mark} = this.moment!;
    const step = (to: number) => () => (this.pause(), this.seek(to));
    const first = Math.max(0, Math.min(mark - 1, marks.length - EVENTS_SHOWN));
    return [
      h('div', {class: 'paths'},
        press(this.isPlaying ? 'Pause' : 'Play', this.isPlaying ? step(time) : () => this.play(), {class: 'play'}),
        press('‹ Event', step(marks.findLast(one => one.time < time)?.time ?? 0), {'aria-label': 'Previous event'}),
        press('Event ›', step(marks[mark + 1]?.time ?? duration), {'aria-label': 'Next event'}),
        h('input', {'type': 'range', 'min': 0, 'max': duration, 'step': 'any', 'value': time,
          'aria-label': 'Moment in the drawing', 'aria-valuetext': momentText(time, 2),
          'onInput': (event: Event) => step((event.target as HTMLInputElement).valueAsNumber)()}),
        h('b', {class: 'clock'}, momentText(time, 2)),
        press('Back to the steps', () => (this.leave(), this.board.draw()), {class: 'plain'})),
      h('div', {class: 'story'},
        round && h('div', {}, h('h2', {class: round.verdict}, round.title), linesOf(round).map(line =>
          press(placesInWords(line.text, this.run!.data), () => this.tell(line),
            {'aria-current': line.text === this.line?.text}))),
        marks.length > 0 && h('ul', {}, marks.slice(first, first + EVENTS_SHOWN).map((one, index) =>
          h('li', {key: first + index}, press([h('b', {}, momentText(one.time, 2)), one.text], step(one.time),
            {'aria-current': one.time === marks[mark]?.time}))))),
    ];
  }

  /** Marks the boxes of a line, at its moment. */
  private tell(line: RoundLine): void {
    this.pause();
    this.line = line;
    this.seek(Math.min(line.moment_ns === null ? this.moment!.time : line.moment_ns / 1e9, this.run!.data.duration));
  }

  private isAmong(component: number, parts: Part[]): boolean {
    return parts.some(({id}) => id === this.run!.owners[component]);
  }

  private seek(time: number): void {
    this.moment = new Moment(this.run!.data, time);
    if (!this.isPlaying) this.run!.seek(time);
    this.board.draw();
  }

  private play(): void {
    const {duration, warmUp} = this.run!.data;
    this.timer = setInterval(() => {
      const time = this.moment!.time + duration * FRAME_MILLISECONDS / (PLAY_SECONDS * 1000);
      if (time >= duration) this.pause();
      this.seek(Math.min(time, duration));
    }, FRAME_MILLISECONDS);
    this.seek(this.moment && this.moment.time < duration ? this.moment.time : warmUp);
  }

  private pause(): void {
    clearInterval(this.timer);
    this.timer = undefined;
    this.line = undefined;
  }
}
