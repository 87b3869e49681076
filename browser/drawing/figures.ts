// The load and the price of each box, from `napkin estimate`. For an answer at the real size, the judge gives the bill.
import {percent} from '../report/units.ts';
import type {Judgement} from '../workplace/contents.ts';
import {changedQuestion} from '../workplace/editions.ts';
import type {Command, Program} from '../workplace/program.ts';
import {valueAt} from '../workplace/schema.ts';
import {price} from '../workplace/text.ts';
import type {Board} from './board.ts';
import type {Part} from './design.ts';
import {Draft} from './draft.ts';
import {keysIn, textIn} from './values.ts';
import type {Keys} from './values.ts';

/** The fields of `napkin estimate --json` that this page reads. */
export interface Estimate {
  lines: {subject: string, name: string, value: number | null, formula: string}[];
  bill: {currency: string, total: number, without_price: string[],
    lines: {subject: string, name: string, amount: number, formula: string}[]};
}

interface Figure {
  part?: string;
  value: number;
  formula: string;
  isDisk?: boolean;
}

const SECONDS_MAX = 30;
/** The judge's bill needs a short run, so it waits for a pause in the edits. */
const PAUSE_MILLISECONDS = 400;

export class Figures {
  /** True while the prices are those of an earlier text. */
  isPending = false;
  private loads: Figure[] = [];
  private bill = {items: [] as Figure[], currency: 'USD', text: ''};
  private remark = '';
  private version = '';
  private last = Promise.resolve();
  private billing = new AbortController();

  constructor(private readonly board: Board, private readonly program: Program) {}

  get summary(): string {
    return `${this.isPending ? 'Calculating …' : this.bill.text} ${this.remark}`.trim();
  }

  /** The busiest resource of some parts, and their prices for a month. */
  of(parts: Part[]): {busy?: number, price: string, disks: string} {
    const [loads, items] = [this.loads, this.bill.items]
      .map(figures => figures.filter(({part}) => parts.some(({id}) => id === part)));
    const [machines, disks] = [false, true].map(isDisk =>
      items.filter(item => item.isDisk === isDisk).reduce((sum, {value}) => sum + value, 0));
    const whole = (amount: number) => price(amount, this.bill).replace(/\.00$/, '');
    return {busy: loads.length > 0 ? Math.max(...loads.map(({value}) => value)) : undefined,
      price: machines ? whole(machines) : '', disks: disks ? `disk ${whole(disks)}` : ''};
  }

  linesOf({id}: Part): [formula: string, result: string][] {
    const lines = (figures: Figure[], result: (value: number) => string) =>
      figures.filter(({part}) => part === id).map(({formula, value}): [string, string] => [formula, result(value)]);
    return [...lines(this.loads, value => `${percent(value)} busy`),
      ...lines(this.bill.items, value => `${price(value, this.bill).replace(/\.00$/, '')} a month`)];
  }

  clear(): void {
    this.loads = [];
    this.bill = {...this.bill, items: [], text: ''};
    this.remark = this.version = '';
    this.isPending = false;
  }

  /** Calculates one text at a time, and skips those that are outdated by then. */
  renew(): Promise<void> {
    const {version} = this.board.desk;
    if (version === this.version) return this.last;
    this.version = version;
    this.isPending = true;
    this.billing.abort();
    return this.last = this.last.then(async () => {
      if (this.isCurrent(version)) await this.calculate(version);
      this.board.draw();
    });
  }

  private isCurrent(version: string): boolean {
    return version === this.version && version === this.board.desk.version;
  }

  /** A subject ends with the name of its part: "the replicas of rows". */
  private partOf(subject: string): string | undefined {
    return this.board.design.partInResult(subject.replace(/ in \S+$/, '').split(' ').at(-1)!)?.id;
  }

  /** A command on the answer, as if its question had these other keys. */
  private commandWith(keys: Keys, words: string[]): Command {
    const {desk, design} = this.board;
    const file = `${desk.work.name}.yaml`;
    const {path, text} = changedQuestion(textIn(design.data.answers), file, desk.files, keys);
    const draft = new Draft(desk.work.text, file, desk.files);
    draft.set(['answers'], '../'.repeat(file.split('/').length - 1) + path);
    return {...desk.command(words), files: {...desk.files, [path]: text, [file]: draft.text}};
  }

  private async json<Data>(command: Command, ...signals: AbortSignal[]): Promise<Data | undefined> {
    const signal = AbortSignal.any([AbortSignal.timeout(SECONDS_MAX * 1000), ...signals]);
    const outcome = await this.program.run(command, {signal});
    return outcome?.output.startsWith('{') ? JSON.parse(outcome.output) as Data : undefined;
  }

  private async calculate(version: string): Promise<void> {
    const {desk, design: {question}} = this.board;
    const words = ['estimate', desk.fileName, '--json'];
    // `estimate` takes the first round. Only a round with `times` has the whole fleet.
    const rounds = Object.entries(keysIn(question.rounds));
    const first = question.real ? rounds.findIndex(([, round]) => keysIn(round).times) : -1;
    const round = keysIn(rounds[first]?.[1]);
    const times = first < 0 ? 1 : Number(textIn(round.times).replace(/^\{(\w+)\}$/, (_, name: string) =>
      textIn(valueAt(round, ['params', name]) ?? valueAt(question, ['params', name]))));
    const estimate = await this.json<Estimate>(first < 0 ? desk.command(words)
      : this.commandWith({rounds: Object.fromEntries(rounds.slice(0, first).map(([name]) => [name, null]))}, words));
    if (!this.isCurrent(version)) return;
    if (!estimate) return this.clear();
    this.loads = estimate.lines.filter(({name, value}) => name === 'busy' && value && times > 0)
      .map(({subject, value, formula}) => ({part: this.partOf(subject), value: value! * times,
        formula: `${subject}: ${times === 1 ? '' : `${times} × `}${formula}`}));
    this.remark = this.loads.length === 0 ? ''
      : `Loads${first < 0 ? '' : ` of "${textIn(round.title) || rounds[first][0]}"`} are lower bounds.`;
    if (question.real) {
      const {signal} = this.billing = new AbortController();
      return void setTimeout(() => this.isCurrent(version) && this.askJudge(version, signal), PAUSE_MILLISECONDS);
    }
    const {bill} = estimate;
    this.isPending = false;
    this.bill = {currency: bill.currency,
      text: `${bill.without_price.length > 0 ? 'At least ' : ''}${price(bill.total, bill)} a month.`,
      items: bill.lines.map(({subject, name, amount, formula}) =>
        ({part: this.partOf(subject), value: amount, formula, isDisk: name === 'storage'}))};
  }

  /** Only the hint of a lost budget has the items of the bill, so the judge gets a budget that no design meets. */
  private async askJudge(version: string, signal: AbortSignal): Promise<void> {
    const {desk, design} = this.board;
    const judgement = await this.json<Judgement>(this.commandWith({budget: '$1', par: null},
      ['judge', desk.fileName, '--json', '--round=budget', '--hint=1', '--out=/out']), signal);
    if (!this.isCurrent(version) || signal.aborted) return;
    const items = judgement?.rounds?.[0].hints[0]?.matchAll(/[:,] ((the disks of )?[\w.]+) \$?(\d+(?:[,.]\d+)*)/g);
    const budget = textIn(design.question.budget).replace(/(?<=^\$\d+)(?=\d{3}$)/, ',');
    this.isPending = false;
    this.bill = {currency: judgement?.currency ?? 'USD',
      text: judgement?.cost ? `${price(judgement.cost, judgement)} a month; the budget is ${budget}.` : '',
      items: [...items ?? []].map(([, subject, disks, amount]) => ({part: this.partOf(subject),
        value: Number(amount.replaceAll(',', '')), formula: disks ? 'disks' : 'machines', isDisk: Boolean(disks)}))};
    this.board.draw();
  }
}
