// Checks the scenario while the user types, and shows each mistake at its place and in a list.
import {currentView, showView} from '../drawing/views.ts';
import {html} from '../report/dom.ts';
import type {Desk} from './desk.ts';
import {rangeOf} from './editor.ts';
import type {Mistake} from './editor.ts';
import {BAD_INPUT} from './jobs.ts';
import type {Outcome, Program} from './program.ts';
import {byId, printed} from './text.ts';

const PAUSE_MILLISECONDS = 350;
const READING_SECONDS_MAX = 20;
const LISTED_MAX = 20;

/** The head of a printed mistake, in the form that compilers use: FILE:LINE:COLUMN: error: MESSAGE. */
const PLACED = /^(.+?):(\d+):(\d+): error: (.*)$/gm;

/** The mistakes with a place that a command has printed. Each one reaches to the end of its line. */
export function mistakesIn({errors}: Outcome): Mistake[] {
  return [...printed(errors).textContent.matchAll(PLACED)].map(([, file, line, column, message]) =>
    ({file, line: Number(line), column: Number(column), length: Infinity, message, hint: ''}));
}

export class Mistakes {
  /** Called with the positions of the mistakes in the text. */
  onFound: (positions: number[]) => void = () => {};
  /** True if the mistake at this position only tells that a drawing is unfinished. It is then not shown. */
  isExcused: (position: number) => boolean = () => false;
  /** The number of mistakes in the list. */
  shown = 0;
  private checked?: {version: string, found: Promise<Mistake[]>};
  /** Those that only a run finds, such as the error of a script. They do not prevent the next run. */
  private late?: {version: string, found: Mistake[]};
  private pause?: number;

  constructor(private readonly desk: Desk, private readonly program: Program) {
    desk.on('open', () => byId('mistakes').replaceChildren());
    desk.on('edit', () => {
      clearTimeout(this.pause);
      this.pause = setTimeout(() => void this.check(), PAUSE_MILLISECONDS);
    });
  }

  /** The number of mistakes in the present text. */
  async check(): Promise<number> {
    const {version} = this.desk;
    if (this.checked?.version !== version) this.checked = {version, found: this.find()};
    const found = await this.checked.found;
    if (version === this.desk.version) this.show([...found, ...this.late?.version === version ? this.late.found : []]);
    return found.length;
  }

  /** Marks the mistakes that have ended a run of the text `version`, and shows the first. Returns their number. */
  noteRun(outcome: Outcome, version: string): number {
    const {editor, fileName} = this.desk;
    const found = outcome.status === BAD_INPUT ? mistakesIn(outcome) : [];
    const hadSome = Boolean(this.late?.found.length);
    this.late = {version, found};
    if (hadSome || found.length > 0) void this.check();
    const first = version === this.desk.version && found.find(({file}) => file === fileName);
    if (first) editor.scrollTo(rangeOf(editor.view.state.doc, first).from);
    return found.length;
  }

  private async find(): Promise<Mistake[]> {
    // The native program limits the time for reading in a second thread, which WebAssembly does not have.
    const outcome = await this.program.run(this.desk.command(['validate', this.desk.fileName, '--json']),
      {signal: AbortSignal.timeout(READING_SECONDS_MAX * 1000)});
    if (outcome?.output.startsWith('[')) return JSON.parse(outcome.output) as Mistake[];
    const message = outcome?.reason ?? outcome?.errors.trim()
      ?? `reading this scenario takes more than ${READING_SECONDS_MAX}s; write fewer copies, steps or parameters`;
    return [{file: '', line: 0, column: 0, length: 0, message, hint: ''}];
  }

  private show(all: Mistake[]): void {
    const {editor, fileName} = this.desk;
    const isHere = (mistake: Mistake) => mistake.file === fileName && mistake.line > 0;
    const excused = all.filter(one => isHere(one) && this.isExcused(rangeOf(editor.view.state.doc, one).from));
    // A missing key may cause a further mistake, which has no line.
    const found = all.filter(one => !excused.includes(one) && (one.line > 0 || excused.length === 0));
    this.shown = found.length;
    editor.mark(found.filter(isHere));
    this.onFound(found.filter(isHere).map(mistake => rangeOf(editor.view.state.doc, mistake).from));
    byId('mistakes').replaceChildren(...found.slice(0, LISTED_MAX).map(mistake => {
      const place = isHere(mistake) ? `Line ${mistake.line}` : mistake.line > 0 && `${mistake.file}:${mistake.line}`;
      const entry = html(isHere(mistake) ? 'button' : 'div', {},
        place && html('b', {}, `${place} `), mistake.message, mistake.hint && html('span', {}, mistake.hint));
      if (isHere(mistake)) {
        entry.addEventListener('click', () => {
          const {from, to} = rangeOf(editor.view.state.doc, mistake);
          if (currentView() === 'drawing') showView('both');
          editor.reveal(from, to);
          editor.view.focus();
        });
      }
      return html('li', {}, entry);
    }));
  }
}
