// The column of a lesson or an interview, beside the editor.
import {withLongForm} from '../drawing/draft.ts';
import {button, html} from '../report/dom.ts';
import type {Interview, Lesson} from './contents.ts';
import {settingEdit} from './edits.ts';
import type {Judge} from './judge.ts';
import type {Parts} from './parts.ts';
import {byId, notify, paragraphs} from './text.ts';
import type {OnHelp} from './text.ts';

/** A button that gives way to the elements that it reveals. They get the focus, so the keyboard keeps its place. */
function revealer(label: string, reveal: () => Node[]): HTMLElement {
  const made = button(label, () => {
    const revealed = html('div', {class: 'revealed', tabindex: -1}, ...reveal());
    made.replaceWith(revealed);
    revealed.focus();
  });
  return made;
}

export class Teaching {
  /** Called when the column has got the place for the control of its task. */
  onTask = () => {};
  private readonly column = byId('teaching');
  private readonly lessons = new Map<string, Lesson>();
  private readonly verdict = html('div', {'class': 'solved', 'aria-live': 'polite'});
  private showings = 0;

  constructor(private readonly parts: Parts, private readonly judge: Judge, private readonly onHelp: OnHelp,
    private readonly openLesson: (name: string) => void) {
    judge.onVerdict = (status, refusal) => this.showVerdict(status, refusal);
  }

  /** Shows the lesson of the open work. Returns true if the scenario may run: the learner has made a prediction. */
  async show(): Promise<boolean> {
    const {work, contents} = this.parts.desk;
    const showing = ++this.showings;
    const interview = contents.interviews.find(({name}) => name === work.lesson);
    const entry = contents.lessons.find(({name}) => name === work.lesson);
    this.column.hidden = !interview && !entry;
    this.verdict.replaceChildren();
    if (interview) this.hold(interview);
    if (!entry) return !interview;
    this.column.replaceChildren(html('p', {class: 'eyebrow'}, `Lesson ${entry.number} of ${contents.lessons.length}`),
      html('h2', {}, entry.title));
    const lesson = this.lessons.get(entry.name) ?? await this.prepare(entry.name);
    if (showing !== this.showings) return false;
    if (!lesson) {
      this.column.append(button('Begin the lesson', () => this.openLesson(entry.name)));
      return false;
    }
    this.ask(lesson);
    return work.prediction !== undefined;
  }

  /** The numbers in the texts come from two runs. */
  private async prepare(name: string): Promise<Lesson | undefined> {
    const {jobs} = this.parts;
    const outcome = await jobs.run('Preparing the lesson', {words: ['--page', 'lesson', name]});
    if (!outcome) return undefined;
    if (outcome.status !== 0) return void jobs.say('A defect of napkin', 'missed', outcome.errors);
    jobs.say('Predict first', 'faint', 'The run begins with your answer.');
    this.lessons.set(name, JSON.parse(outcome.output) as Lesson);
    return this.lessons.get(name);
  }

  private ask(lesson: Lesson): void {
    const {desk} = this.parts;
    const answers = html('div', {'class': 'answers', 'role': 'group', 'aria-label': 'Your prediction'},
      ...lesson.answers.map((answer, index) => button(answer, () => {
        desk.work.prediction = index;
        desk.save();
        this.explain(lesson, answers, index).focus({preventScroll: true});
        this.column.scrollTo({top: answers.offsetTop - this.column.offsetTop - 16, behavior: 'smooth'});
        void this.judge.run({moment: {t: lesson.moment, view: lesson.view}});
      })));
    this.column.append(
      ...paragraphs(lesson.situation), html('h3', {}, 'Predict'), ...paragraphs(lesson.question), answers);
    if (desk.work.prediction === undefined) return;
    this.explain(lesson, answers, desk.work.prediction);
    this.column.scrollTop = this.column.scrollHeight;
  }

  /** Returns the sentence with the result. */
  private explain(lesson: Lesson, answers: HTMLElement, chosen: number): HTMLElement {
    answers.querySelectorAll('button').forEach((answer, index) => {
      answer.disabled = true;
      answer.className = index === lesson.right ? 'right' : index === chosen ? 'wrong' : '';
    });
    const isRight = chosen === lesson.right;
    const result = html('p', {class: `result ${isRight ? 'met' : 'missed'}`, tabindex: -1},
      `${isRight ? 'Right' : 'The run says otherwise'}: ${lesson.measure} is ${lesson.result}.`);
    const sight = paragraphs(lesson.sight);
    sight.at(-1)!.append(' ',
      button('Watch it', () => this.judge.watch({t: lesson.moment, view: lesson.view}), {class: 'link'}));
    this.column.append(result, ...paragraphs(lesson.explanation, this.onHelp), ...sight,
      html('section', {class: 'task'}, html('h3', {}, 'Your task'), ...paragraphs(lesson.task, this.onHelp),
        html('div', {'id': 'lever', 'data-setting': lesson.setting.split('=')[0]}), this.verdict,
        revealer('Show our solution', () => [
          html('pre', {tabindex: 0}, lesson.setting), ...paragraphs(lesson.solution),
          button('Write it into the scenario', () => this.apply(lesson.setting))])));
    this.onTask();
    return result;
  }

  private apply(setting: string): void {
    const {desk} = this.parts;
    desk.editor.replace(withLongForm(desk.work.text, setting, `${desk.work.name}.yaml`, desk.files));
    const edit = settingEdit(desk.work.text, setting, desk.contents.files);
    if (!edit) return notify('Your scenario no longer has the place for our solution. Reset the scenario first.');
    desk.editor.edit(edit);
    void this.judge.run();
  }

  private showVerdict(status: number, refusal?: string): void {
    const {desk} = this.parts;
    const {lessons} = desk.contents;
    const index = lessons.findIndex(({name}) => name === desk.work.lesson);
    this.verdict.replaceChildren();
    if (index >= 0 && refusal) {
      this.verdict.append(html('p', {class: 'open'}, `This run does not count: ${refusal}.`));
      this.revealVerdict();
    }
    if (index < 0 || refusal || status !== 0) return;
    desk.work.isSolved = true;
    desk.save();
    const next = lessons[index + 1];
    this.verdict.append(html('p', {class: 'met'}, 'Solved: all objectives are met.'),
      next ? button('Next lesson', () => this.openLesson(next.name), {class: 'primary'}) : '');
    this.revealVerdict();
  }

  private revealVerdict(): void {
    if (this.column.scrollHeight > this.column.clientHeight) this.verdict.scrollIntoView({block: 'nearest'});
  }

  private hold({title, steps}: Interview): void {
    const runButtons = (runs: string[][]) => runs.map((settings, _, all) =>
      button(all.length > 1 ? `Run with ${settings.join(', ') || 'no change'}` : 'Run it', () => {
        this.judge.reveal();
        void this.judge.run({settings});
      }));
    this.parts.jobs.say('Answer first', 'faint', 'Then compare with the design and its run.');
    this.column.replaceChildren(html('p', {class: 'eyebrow'}, 'An interview in four steps'), html('h2', {}, title),
      ...steps.flatMap(({heading, question, answer, runs}) => [
        ...heading ? [html('h3', {}, heading)] : [], ...paragraphs(question, this.onHelp),
        revealer('Compare your answer', () => [...paragraphs(answer, this.onHelp), ...runButtons(runs)])]));
    this.column.scrollTop = 0;
  }
}
