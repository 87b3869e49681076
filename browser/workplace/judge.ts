// The tab "Report": judges the scenario with `napkin check`, and shows the report with its replay. A click on a server
// in the replay writes a fault into the timeline.
import {html} from '../report/dom.ts';
import {eventEdit} from './edits.ts';
import {verdictOf} from './jobs.ts';
import type {Parts} from './parts.ts';
import {dataOf} from './place.ts';
import type {Outcome} from './program.ts';
import {Replay} from './replay.ts';
import type {Moment} from './replay.ts';
import {childOf} from './schema.ts';
import {byId, notify} from './text.ts';

/** The fields of result.json that this page reads. */
export interface Result {
  fingerprint: string;
  duration_ns: number;
  expectations: unknown[];
  claims: unknown[];
  replications: unknown[];
}

const FAULTS = [
  {id: 'kill', label: 'Kill it', more: ''},
  {id: 'slow', label: 'Slow it to 20%', more: ', speed: 20%'},
  {id: 'isolate', label: 'Cut it off', more: ''},
];

const BAD_INPUT = 2;

export class Judge {
  /** Called when the text in the editor has got its exit status. `refusal` is the reason why a lesson rejects it. */
  onVerdict: (status: number, refusal?: string) => void = () => {};
  readonly replay: Replay;
  private seconds = Infinity;
  private runs = 0;

  constructor(private readonly parts: Parts) {
    this.replay = new Replay(byId('report'), parts.desk, 'Report of the run', () => void this.run());
    this.replay.actions = FAULTS.map(fault => ({...fault, act: (address, t) => this.addFault(fault, address, t)}));
    parts.desk.on('open', () => {
      ++this.runs;
      this.replay.clear(html('p', {}, 'The report of the run appears here.'));
    });
  }

  /** Where the replay is. */
  get moment(): Moment {
    return this.replay.moment;
  }

  /** Runs the scenario. The replay then shows `moment`. `settings` are as for `--set`, and leave the text as it is. */
  async run({moment, settings = []}: {moment?: Moment, settings?: string[]} = {}): Promise<void> {
    const {desk, jobs, tabs} = this.parts;
    const run = ++this.runs;
    if (!await this.parts.mayRun() || run !== this.runs) return;
    const {version, work: {text}} = desk;
    tabs.show('report');
    const outcome = await this.check(settings);
    if (!outcome) return;
    const results = Object.entries(outcome.files).filter(([path]) => path.endsWith('result.json'));
    const result = results.length === 1 ? JSON.parse(results[0][1]) as Result : undefined;
    const judgesNothing = outcome.status === 0 && result?.expectations.length === 0 && result.claims.length === 0;
    const [headline, tone] = outcome.refusal ? ['Outside the task', 'open'] as const
      : judgesNothing ? ['No objectives', 'faint'] as const : verdictOf(outcome.status);
    jobs.say(headline, tone, [
      settings.length > 0 && `with ${settings.join(', ')}`,
      result && result.replications.length > 1 && `${result.replications.length} runs`,
      result && `fingerprint ${result.fingerprint}`,
      outcome.seconds].filter(Boolean).join(' · '));
    this.seconds = (result?.duration_ns ?? Infinity) / 1e9;
    this.replay.show({...outcome, errors: outcome.refusal?.errors ?? outcome.errors}, version, moment);
    if (settings.length > 0 || (judgesNothing && !outcome.refusal)) return;
    desk.noteAttempt({text, status: outcome.status});
    this.onVerdict(outcome.status, outcome.refusal && (outcome.refusal.reason ?? outcome.refusal.errors));
  }

  /** Shows a moment in the replay of the present text. */
  watch(moment: Moment): void {
    this.parts.tabs.reveal('report');
    if (!this.replay.isCurrent) return void this.run({moment});
    this.replay.seek(moment);
    if (moment.t !== undefined) this.replay.onMove(moment.t);
  }

  /** `napkin check` refuses a change that the task of a lesson does not allow. `napkin run` then tries it. */
  private async check(settings: string[]): Promise<(Outcome & {seconds: string, refusal?: Outcome}) | null> {
    const {desk, jobs} = this.parts;
    const named = childOf(dataOf(desk.work.text), 'lesson');
    const lesson = desk.contents.lessons.find(({name}) => name === desk.work.lesson)?.name ?? named;
    // The open lesson judges the text, also if the text no longer names it.
    const options = [...settings, ...lesson === named ? [] : [`lesson=${String(lesson)}`]].map(one => `--set=${one}`);
    const [check, run] = ['check', 'run'].map(word =>
      desk.command([word, desk.fileName, '--out=/out/run', ...options]));
    const checked = await jobs.run('Running', check);
    if (checked?.status !== BAD_INPUT || lesson === undefined) return checked;
    const tried = await jobs.run('Running', run);
    return tried && {...tried, refusal: checked};
  }

  private addFault({id, more}: typeof FAULTS[number], address: string, clicked: number): void {
    const {desk} = this.parts;
    // A fault at the very end would have no effect to see.
    const at = Number((clicked < 0.98 * this.seconds ? clicked : this.seconds / 2).toPrecision(3));
    const event = `{at: ${at}s, ${id}: ${JSON.stringify(address)}${more}}`;
    const edit = eventEdit(desk.work.text, event, `${desk.work.name}.yaml`, desk.files);
    if (!edit) return notify(`The page cannot find the place of the timeline. Add this event yourself: ${event}`);
    desk.editor.edit(edit);
    // Soon after the fault, its effect is visible.
    void this.run({moment: {view: this.replay.moment.view, t: at + Math.min(1, this.seconds / 50)}});
  }
}
