// The tabs for `napkin estimate`, `napkin plan --max` and `napkin compare`.
import {html} from '../report/dom.ts';
import {Answer} from './answer.ts';
import {parametersOf} from './edits.ts';
import {verdictOf} from './jobs.ts';
import type {Parts} from './parts.ts';
import type {Command} from './program.ts';
import {byId} from './text.ts';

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
    const outcome = await program.run({...desk.command(['estimate', desk.fileName]), columns}, running);
    if (outcome) answer.show(outcome, version);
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

export function keepCapacity(parts: Parts): void {
  const {desk} = parts;
  const parameter = byId<HTMLSelectElement>('parameter');
  const search = () => void ask(parts, 'Searching', answer,
    () => desk.command(['plan', desk.fileName, `--max=${parameter.value}`, '--page=/out/plan.html']));
  const answer = new Answer(byId('capacity'), desk, 'Answer of the search', search);
  byId('search').addEventListener('click', search);
  desk.on('open', () => answer.clear(html('p', {},
    'napkin runs the scenario with more and more load. It finds the largest load at which the objectives hold, and the '
    + 'part that limits it.')));
  desk.on('edit', () => {
    const names = parametersOf(desk.work.text)?.filter(({value}) => /^\d/.test(value)).map(({name}) => name);
    if (names) offer(parameter, [...new Set(['load', ...names])].map(name => [name, name]));
  });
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
