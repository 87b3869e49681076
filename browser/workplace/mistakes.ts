// Checks the scenario while the user types, and shows each mistake at its place and in a list.
import {currentView, showView} from '../drawing/views.ts';
import {html} from '../report/dom.ts';
import type {Desk} from './desk.ts';
import {rangeOf} from './editor.ts';
import type {Mistake} from './editor.ts';
import type {Program} from './program.ts';
import {byId} from './text.ts';

const PAUSE_MILLISECONDS = 350;
const READING_SECONDS_MAX = 20;
const LISTED_MAX = 20;

export class Mistakes {
  /** Called with the positions of the mistakes in the text. */
  onFound: (positions: number[]) => void = () => {};
  /** True if the mistake at this position only tells that a drawing is unfinished. It is then not shown. */
  isExcused: (position: number) => boolean = () => false;
  /** The number of mistakes in the list. */
  shown = 0;
  private checked?: {version: string, found: Promise<Mistake[]>};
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
    if (version === this.desk.version) this.show(found);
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
