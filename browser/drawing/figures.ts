// The load, the storage and the price of each box, from `napkin estimate`. For a scenario, this is quick arithmetic.
// For an answer with a real size, it runs the judge's peak round, which takes seconds.
import {percent, withUnit} from '../report/units.ts';
import {resourceInWords} from '../report/words.ts';
import type {Desk} from '../workplace/desk.ts';
import type {Program} from '../workplace/program.ts';
import {price} from '../workplace/text.ts';
import type {Design, Part} from './design.ts';
import {textIn} from './values.ts';

interface Line {
  subject: string;
  component: string | null;
  resource: string | null;
  name: string;
  value: number | null;
  /** "at least", "at most" or "roughly". */
  bound: string | null;
  formula: string;
}

/** The fields of `napkin estimate --json` that this page reads. */
export interface Estimate {
  lines: Line[];
  bill: {currency: string, total: number, after_timeline: number | null, without_price: string[],
    lines: {component: string | null, name: string, amount: number, formula: string}[]};
}

interface Figure {
  part?: string;
  value: number;
  formula: string;
  bound?: string | null;
}

const ARITHMETIC_SECONDS_MAX = 30;
/** Longer than the pause before a validation, which thus comes first. */
const RUNS_AFTER_MILLISECONDS = 700;

/** "outbox.workers" is "outbox, workers", and "web" is "web, cores". Other subjects are already words. */
function labelOf({subject, component, resource}: Line): string {
  return resource && [component, `${component}.${resource}`].includes(subject)
    ? `${component}, ${resourceInWords(resource)}` : subject;
}

function pause(milliseconds: number, signal: AbortSignal): Promise<unknown> {
  return new Promise(resolve => {
    setTimeout(resolve, milliseconds);
    signal.addEventListener('abort', resolve);
  });
}

export class Figures {
  /** True while the figures are those of an earlier text. */
  isPending = false;
  /** How to read the loads. */
  remark = '';
  /** The price of a month, after the changes of the timeline. */
  total = '';
  private loads: Figure[] = [];
  private stored: Figure[] = [];
  private bill = {items: [] as Figure[], currency: 'USD', text: ''};
  private design!: Design;
  private version = '';
  private isRunning = false;
  private runs?: AbortController;

  constructor(private readonly desk: Desk, private readonly program: Program, private readonly onReady: () => void) {
    // Also while the drawing is hidden, and so asks for no new figures.
    desk.on('edit', () => desk.version === this.version || this.runs?.abort());
  }

  get summary(): string {
    return this.isPending ? 'Calculating …' : this.bill.text;
  }

  /** The busiest resource of some parts, the bytes of all their copies, and their price for a month. */
  of(parts: Part[]): {busy?: number, stored: string, price: string} {
    const [loads, ...sums] = [this.loads, this.stored, this.bill.items]
      .map(figures => figures.filter(({part}) => parts.some(({id}) => id === part)).map(({value}) => value));
    const [bytes, amount] = sums.map(values => values.reduce((sum, value) => sum + value, 0));
    return {busy: loads.length > 0 ? Math.max(...loads) : undefined, stored: bytes ? withUnit(bytes, 'B') : '',
      price: amount ? this.priceOf(Math.round(amount) || amount) : ''};
  }

  linesOf({id}: Part): [formula: string, result: string][] {
    const lines = (figures: Figure[], result: (value: number) => string) =>
      figures.filter(({part}) => part === id).map(({formula, value, bound}): [string, string] =>
        [formula, `${bound ? `${bound} ` : ''}${result(value)}`]);
    return [...lines(this.loads, value => value >= 2 ? `${Number(value.toPrecision(2))} times its capacity`
      : `${percent(value)} busy`),
      ...lines(this.stored, value => `${withUnit(value, 'B')} stored`),
      ...lines(this.bill.items, value => `${this.priceOf(value)} a month`)];
  }

  clear(): void {
    this.runs?.abort();
    this.loads = [];
    this.stored = [];
    this.bill = {...this.bill, items: [], text: ''};
    this.remark = this.total = this.version = '';
    this.isPending = false;
  }

  /** Calculates one text at a time, and skips those that are outdated by then. */
  async renew(design: Design): Promise<void> {
    this.design = design;
    if (this.desk.version === this.version) return;
    this.version = this.desk.version;
    this.isPending = true;
    if (this.isRunning) return;
    this.isRunning = true;
    try {
      while (this.isPending && this.isCurrent(this.version)) await this.calculate(this.version);
    } finally {
      this.isRunning = false;
    }
    if (this.isPending) this.clear();  // the text has changed while the drawing was hidden
    this.onReady();
  }

  private isCurrent(version: string): boolean {
    return version === this.version && version === this.desk.version;
  }

  private partOf(component: string | null, resource: string | null = null): string | undefined {
    return component === null ? undefined : this.design.ownerOf({component, resource})?.id;
  }

  private priceOf(amount: number): string {
    return price(amount, this.bill).replace(/\.00$/, '');
  }

  private async calculate(version: string): Promise<void> {
    const {desk, design: {question}} = this;
    this.runs = question.real ? new AbortController() : undefined;
    // Outdated arithmetic may finish, because that is cheaper than a new worker. Runs have the budgets of the judge.
    const signal = this.runs?.signal ?? AbortSignal.timeout(ARITHMETIC_SECONDS_MAX * 1000);
    if (this.runs) await pause(RUNS_AFTER_MILLISECONDS, signal);
    const outcome = await this.program.run(desk.command(['estimate', desk.fileName, '--json']), {signal});
    if (!this.isCurrent(version) || this.runs?.signal.aborted) return;
    if (!outcome?.output.startsWith('{')) return this.clear();
    const {lines, bill} = JSON.parse(outcome.output) as Estimate;
    // The judge scales the load of a small run, and that arithmetic tells a candidate nothing about the design.
    const isJudged = (line: Line) => Boolean(question.real) && line.name === 'busy';
    const formulaOf = (line: Line) => labelOf(line)
      + (isJudged(line) ? ' at the real peak' : `: ${line.formula}`);
    [this.loads, this.stored] = ['busy', 'stored'].map(wanted =>
      lines.filter(({name, value}) => name === wanted && value).map(line =>
        ({part: this.partOf(line.component, line.resource), value: line.value!, formula: formulaOf(line),
          bound: line.bound})));
    this.remark = this.loads.length === 0 ? ''
      : question.real ? "Loads are the judge's, at the peak." : 'Loads are lower bounds.';
    this.isPending = false;
    const budget = question.real && textIn(question.budget).replace(/(?<=^\$\d+)(?=\d{3}$)/, ',');
    this.total = price(bill.after_timeline ?? bill.total, bill);
    const first = bill.after_timeline === null ? '' : `${price(bill.total, bill)}, then `;
    this.bill = {currency: bill.currency,
      text: `${bill.without_price.length > 0 ? 'At least ' : ''}${first}${this.total} a month`
        + (budget ? `; the budget is ${budget}` : ''),
      items: bill.lines.map(({component, name, amount, formula}) =>
        ({part: this.partOf(component), value: amount, formula: `${name}: ${formula}`}))};
  }
}
