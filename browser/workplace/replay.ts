// The report of a run in a panel, and the messages between the page and its replay.
import {currentView} from '../drawing/views.ts';
import {html} from '../report/dom.ts';
import {Answer} from './answer.ts';
import type {JudgedRound} from './contents.ts';
import type {Desk} from './desk.ts';
import type {Outcome} from './program.ts';
import type {Result} from './result.ts';

/** A time of the replay in seconds, and the component whose inside view is open. An answer also names its round. */
export interface Moment {
  t?: number;
  view?: string;
  round?: string;
  /** The replay goes on from there. */
  play?: boolean;
}

/** An entry of the menu that a click on a server opens. */
export interface Action {
  id: string;
  label: string;
  act(address: string, t: number): void;
}

/** A report, for the drawing to play. */
export interface Showing {
  report: string;
  /** Of the desk when the run began. */
  version: string;
  moment?: Moment;
  round?: JudgedRound;
  result?: Result;
  /** Only the first run. The whole report follows, and has the same replay. */
  isEarly?: boolean;
  /** Only the beginning of that run. */
  isPreview?: boolean;
  /** Tells the report where the drawing is. */
  seek(t: number, isPlaying: boolean): void;
}

export class Replay extends Answer {
  onShow: (showing: Showing) => void = () => {};
  /** Called when the user moves the replay in the report. */
  onMove: (t: number) => void = () => {};
  /** Where the replay is. */
  moment: Moment = {};
  actions: Action[] = [];
  private wanted?: Moment;
  private isReady = false;

  constructor(panel: HTMLElement, desk: Desk, title: string, again: () => void) {
    super(panel, desk, title, again);
    desk.on('open', () => this.moment = {});
    addEventListener('message', ({source, data}) => {
      if (source && source === this.frame?.contentWindow) this.receive(Object(data));
    });
  }

  override show(outcome: Outcome, version: string, moment?: Moment, more?: Pick<Showing, 'round' | 'result'>): void {
    this.wanted = moment;
    this.isReady = false;
    super.show(outcome, version);
    const plays = moment?.play && currentView() !== 'text';
    this.announce({report: this.frame?.srcdoc ?? '', version, moment: {...moment, play: plays}, ...more});
  }

  /** Gives the drawing a run that has no verdict yet. */
  showEarly(showing: Omit<Showing, 'seek'>): void {
    this.wanted = showing.moment;
    this.clear(html('p', {}, 'The report appears here with the verdict.'));
    this.announce({...showing, isEarly: true});
  }

  seek(moment?: Moment): void {
    this.wanted = moment;
    if (!this.isReady) return;
    // The drawing has the diagram and the player, unless it shows another design.
    const picture = currentView() === 'text' || !this.isCurrent;
    this.tell({napkin: 'show', t: moment?.t, view: moment?.view, picture, scroll: picture && Boolean(moment),
      play: picture && Boolean(moment?.play)});
  }

  private announce(showing: Omit<Showing, 'seek'>): void {
    this.onShow({...showing, seek: (t, isPlaying) => {
      if (currentView() === 'text') return;
      this.moment = {t, view: this.wanted?.view};
      if (!isPlaying) this.seek(this.moment);
    }});
  }

  private tell(message: object): void {
    this.frame?.contentWindow?.postMessage(message, '*');
  }

  private receive({napkin: type, t, view, id, address}: Record<string, unknown>): void {
    if (type === 'ready') {
      this.isReady = true;
      this.tell({napkin: 'offer', actions: this.actions.map(({id, label}) => ({id, label}))});
      this.seek(this.wanted);
    } else if (type === 'moment' && typeof t === 'number') {
      const isByUser = document.activeElement === this.frame;
      if (isByUser || currentView() === 'text') this.moment = {t, view: typeof view === 'string' ? view : undefined};
      if (isByUser) this.onMove(t);
    } else if (type === 'action' && typeof t === 'number' && typeof address === 'string') {
      this.actions.find(action => action.id === id)?.act(address, t);
    }
  }
}
