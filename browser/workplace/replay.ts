// The report of a run in a panel, and the messages between the page and its replay.
import {Answer} from './answer.ts';
import type {JudgedRound} from './contents.ts';
import type {Desk} from './desk.ts';
import type {Outcome} from './program.ts';

/** A time of the replay in seconds, and the component whose inside view is open. An answer also names its round. */
export interface Moment {
  t?: number;
  view?: string;
  round?: string;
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
  t?: number;
  round?: JudgedRound;
  /** Moves the replay in the report. */
  seek(t: number): void;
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

  override show(outcome: Outcome, version: string, moment?: Moment, round?: JudgedRound): void {
    this.wanted = moment;
    this.isReady = false;
    super.show(outcome, version);
    this.onShow({report: this.frame?.srcdoc ?? '', version, t: moment?.t, round, seek: t => this.seek({t})});
  }

  seek(moment?: Moment): void {
    this.wanted = moment;
    if (this.isReady && moment) this.tell({napkin: 'show', t: moment.t, view: moment.view, scroll: true});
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
      this.moment = {t, view: typeof view === 'string' ? view : undefined};
      if (document.activeElement === this.frame) this.onMove(t);
    } else if (type === 'action' && typeof t === 'number' && typeof address === 'string') {
      this.actions.find(action => action.id === id)?.act(address, t);
    }
  }
}
