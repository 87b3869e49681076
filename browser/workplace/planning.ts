// The tabs for `napkin estimate`, `napkin plan` and `napkin compare`.
import {Design} from '../drawing/design.ts';
import {html} from '../report/dom.ts';
import {Answer} from './answer.ts';
import {verdictOf} from './jobs.ts';
import type {Parts} from './parts.ts';
import {PLAN_QUESTIONS} from './plan_questions.ts';
import type {Command} from './program.ts';
import {byId, withoutSlot} from './text.ts';

const LETTER_PIXELS = 7.9;

/** Keeps the choice of the user if it is still offered. */
function offer(select: HTMLSelectElement, choices: [value: string, label: string][]): void {
  const chosen = select.value;
  select.replaceChildren(...choices.map(([value, label]) => html('option', {value}, label)));
  if (choices.some(([value]) => value === chosen)) select.value = chosen;
}

async function ask({desk, jobs, mayRun}: Parts, activity: string, answer: Answer, command: () => Command) {
  if (!await mayRun()) return;
  const {version} = desk;
  const outcome = await jobs.run(activity, command());
  if (!outcome) return;
  // The page of the answer says what the statuses 0 and 1 mean for this question.
  const [headline, tone] = outcome.status <= 1 ? ['Answered', 'faint'] as const : verdictOf(outcome.status);
  jobs.say(headline, tone, outcome.seconds);
  answer.show(outcome, version);
}

/** The estimate follows the text. That of an answer takes seconds, so an edit ends it. */
export function keepEstimate({desk, program, tabs}: Parts): void {
  let running = new AbortController();
  let pause: number | undefined;
  const calculate = async () => {
    if (tabs.current !== 'estimate' || answer.isCurrent) return;
    running.abort();
    running = new AbortController();
    const {version} = desk;
    const columns = Math.floor((byId('estimate').clientWidth - 48) / LETTER_PIXELS);
    const outcome = await program.run({...desk.command(['estimate', desk.fileName, '--verbose']), columns}, running);
    // The formulas are the basis here, and that line only points to them.
    if (outcome) answer.show({...outcome, output: withoutSlot(outcome.output, 'Basis')}, version);
  };
  const answer = new Answer(byId('estimate'), desk, 'Estimate', () => void calculate());
  tabs.onShow('estimate', () => void calculate());
  desk.on('open', () => answer.clear());
  desk.on('edit', () => {
    running.abort();
    clearTimeout(pause);
    pause = setTimeout(() => void calculate(), 350);
  });
}

/** A button of the menu "Ask" opens its question, and answers it at once. */
export function keepPlan(parts: Parts): void {
  const {desk, tabs} = parts;
  const choice = byId<HTMLSelectElement>('parameter');
  let question = PLAN_QUESTIONS['ask-load'];
  const list = () => {
    const design = new Design(`${desk.work.name}.yaml`, desk.files);
    const choices = question.choices(design, desk.editor.vocabulary?.language);
    byId('asked').textContent = question.label;
    offer(choice, choices.map(([label, options]) => [JSON.stringify(options), label]));
  };
  const search = () => {
    if (!choice.value) return answer.clear(html('p', {}, question.lack));
    const options = JSON.parse(choice.value) as string[];
    void ask(parts, 'Searching', answer,
      () => desk.command(['plan', desk.fileName, ...options, '--page=/out/plan.html']));
  };
  const answer = new Answer(byId('capacity'), desk, 'Answer of the search', search);
  const introduce = () => answer.clear(html('p', {}, question.about));
  for (const [id, asked] of Object.entries(PLAN_QUESTIONS)) {
    byId(id).addEventListener('click', () => {
      question = asked;
      tabs.reveal('capacity');
      introduce();
      search();
    });
  }
  byId('search').addEventListener('click', search);
  tabs.onShow('capacity', list);
  desk.on('open', introduce);
  desk.on('edit', () => tabs.current === 'capacity' && list());
}

export function keepComparison(parts: Parts): void {
  const {desk, tabs} = parts;
  const earlier = byId<HTMLSelectElement>('earlier');
  const earlierText = () =>
    desk.work.attempts.find(({number}) => String(number) === earlier.value)?.text ?? desk.work.original;
  const list = () => {
    const {attempts, original} = desk.work;
    offer(earlier, [['', 'the original'], ...attempts.filter(({text}) => text !== original).reverse()
      .map(({number, status}): [string, string] => [String(number), `attempt ${number}: ${verdictOf(status)[0]}`])]);
  };
  const compare = () => {
    if (earlierText() === desk.work.text) {
      return answer.clear(html('p', {}, 'Both texts are the same. Change the scenario, or choose another attempt.'));
    }
    const name = `${earlier.value ? `attempt-${earlier.value}` : 'original'}-${desk.fileName}`;
    void ask(parts, 'Comparing', answer,
      () => desk.command(['compare', name, desk.fileName, '--out=/out/comparison'], {[name]: earlierText()}));
  };
  const answer = new Answer(byId('compare'), desk, 'Comparison', compare);
  byId('difference').addEventListener('click', compare);
  byId('restore').addEventListener('click', () => desk.editor.replace(earlierText()));
  tabs.onShow('compare', list);
  desk.on('open', () => {
    list();
    answer.clear(html('p', {},
      'napkin runs both versions with the same random numbers, and tells real differences from chance. Each text that '
      + 'you run is kept as an attempt.'));
  });
}
