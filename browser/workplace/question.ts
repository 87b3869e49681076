// The column beside an answer: the question with its numbers, the estimates, and the further steps of the interview.
// While the editor holds an answer, the page offers only the tabs that fit it.
import {button, html} from '../report/dom.ts';
import type {CheckedEstimate, Named, Question} from './contents.ts';
import type {Parts} from './parts.ts';
import {byId, printed} from './text.ts';
import type {OnHelp} from './text.ts';

const PAUSE_MILLISECONDS = 350;
const READING_SECONDS_MAX = 20;

export class QuestionColumn {
  /** Called with each question that has been read. */
  onQuestion: (question?: Question) => void = () => {};
  private readonly column = byId('question');
  private shown?: string;
  private pause?: number;

  constructor(private readonly parts: Parts, private readonly onHelp: OnHelp) {
    parts.desk.on('open', () => {
      this.column.replaceChildren();
      void this.follow();
    });
    parts.desk.on('edit', () => {
      clearTimeout(this.pause);
      this.pause = setTimeout(() => this.shown === this.wanted || void this.follow(), PAUSE_MILLISECONDS);
    });
  }

  private get wanted(): string {
    return JSON.stringify([this.parts.desk.work.id, this.parts.desk.question]);
  }

  /** Runs `napkin --page` in the folder of the answer, where the file of a teacher's question is. */
  private ask(request: string, name: string, ...words: string[]) {
    const {desk, program} = this.parts;
    return program.run({...desk.command([]), words: ['--page', request, name, ...words]},
      {signal: AbortSignal.timeout(READING_SECONDS_MAX * 1000)});
  }

  private async follow(): Promise<void> {
    const {desk, tabs} = this.parts;
    const name = desk.question;
    const shown = this.shown = this.wanted;
    this.column.hidden = !name || Boolean(desk.work.lesson);
    byId('run').textContent = name ? 'Judge my design' : 'Run';
    tabs.offer(name ? ['rounds', 'replay', 'estimate', 'help'] : ['report', 'estimate', 'capacity', 'compare', 'help']);
    desk.editor.question = undefined;
    this.onQuestion();
    if (!name) return;
    const outcome = await this.ask('question', name);
    if (shown !== this.shown) return;
    if (outcome?.status !== 0) {
      return this.column.replaceChildren(html('h2', {}, 'The question cannot be read'),
        html('p', {}, 'Open the file of your own question together with the answer.'), printed(outcome?.errors ?? ''));
    }
    const question = desk.editor.question = JSON.parse(outcome.output) as Question;
    this.onQuestion(question);
    this.show(name, question);
  }

  private show(name: string, question: Question): void {
    const {title, story, steps, estimates, lists} = question;
    const paragraph = (text: string) => html('p', {}, text);
    const list = ({heading, rows}: Question['lists'][number], index: number) =>
      html('details', {open: index === 0 ? '' : undefined},
        html('summary', {}, heading.replace(/:$/, '')),
        html('dl', {}, ...rows.flatMap(row => this.row(row, question))));
    // The rounds come last.
    const parts = lists.map(list);
    this.column.replaceChildren(html('p', {class: 'eyebrow'}, 'The question'), html('h2', {}, title),
      ...story.split('\n').filter(line => line.trim()).map(paragraph),
      ...estimates.length > 0 ? [html('h3', {}, steps[0])] : [],
      ...estimates.map((ask, index) => this.estimate(name, ask, index)),
      html('h3', {}, steps[1]), ...parts.slice(0, -1),
      html('h3', {}, steps[2]), paragraph('Each round tries your design in a simulation. Mend the first lost round.'),
      parts.at(-1)!,
      ...question.wrap_up.length > 0 ? [html('h3', {}, steps[3])] : [], ...question.wrap_up.map(paragraph));
    this.column.scrollTop = 0;
  }

  /** The name of a kind opens its help. */
  private row({name, about}: Named, {kinds}: Question): HTMLElement[] {
    const words = name.split(/(, )/).map(word =>
      kinds.includes(word) ? button(word, () => this.onHelp(word), {class: 'link'}) : word);
    return [html('dt', {}, html('code', {}, ...words)), html('dd', {}, about)];
  }

  private estimate(name: string, ask: string, index: number): HTMLElement {
    const {desk} = this.parts;
    const {work} = desk;
    const input = html('input', {autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false', maxlength: 100});
    const verdict = html('p', {'aria-live': 'polite'});
    const check = async () => {
      const typed = input.value;
      const outcome = typed.trim() ? await this.ask('estimate', name, String(index), typed) : null;
      if (typed !== input.value) return;
      const checked = (outcome?.status === 0 ? JSON.parse(outcome.output) : {}) as CheckedEstimate;
      input.setAttribute('aria-invalid', String(checked.mistake !== undefined));
      verdict.className = checked.is_right ? 'met' : 'missed';
      verdict.textContent = checked.mistake === undefined ? checked.text ?? '' : `napkin ${checked.mistake}.`;
    };
    const submit = () => {
      desk.work.estimates = {...desk.work.estimates, [ask]: input.value};
      desk.save();
      void check();
    };
    input.addEventListener('keydown', event => event.key === 'Enter' && !event.ctrlKey && submit());
    input.value = String(work.estimates?.[ask] ?? '');
    if (input.value) void check();
    return html('div', {class: 'guess'}, html('label', {}, html('span', {}, ask), input),
      button('Check', submit, {'aria-label': `Check estimate ${index + 1}`}), verdict);
  }
}
