// The answer to "Why?": the cause at once, and then remedies. They are the classic cures and the settings that
// `napkin why` finds. A trial of each one must show that it helps the users.
import {h} from 'preact';
import type {ComponentChild} from 'preact';
import {Moment} from '../report/moment.ts';
import {shapeOf} from '../report/shapes.ts';
import {trafficOf} from '../report/state.ts';
import {placesInWords} from '../report/words.ts';
import type {Program} from '../workplace/program.ts';
import type {Explanation, Remedy, Result, Why} from '../workplace/result.ts';
import {byId, price} from '../workplace/text.ts';
import type {Board} from './board.ts';
import {press} from './controls.ts';
import {curesOf, loopCuresOf} from './cures.ts';
import type {Cure} from './cures.ts';
import {deedsOf} from './deeds.ts';
import {Refusal} from './draft.ts';
import type {Draft} from './draft.ts';
import {OWN_AIM, aimsOf, causeOf, failsByOverload, isMissed} from './harm.ts';
import type {Aim, Names} from './harm.ts';
import {loopIn, loopInWords} from './loops.ts';
import type {Loop} from './loops.ts';
import {Trials, gainOf} from './trials.ts';
import {typed} from './values.ts';

/** A cure that a run has confirmed. */
interface Offer {
  label: string;
  /** The gain, the price and the drawbacks. */
  facts: string[];
  /** Of the changed scenario. */
  text: string;
  /** False if it helps, but misses the aim. */
  isEnough: boolean;
}

interface Answer {
  /** Of the desk. */
  version: string;
  cause: string;
  state: string;
  /** Of the last aim that was tried. */
  explained: Explanation[];
  /** Of the aim of the offers, or else of the last one. */
  evidence: string[];
  offers: Offer[];
  /** Missing after the search. */
  search?: AbortController;
}

/** What a search shows if no remedy is enough. */
type Ending = Pick<Answer, 'state' | 'offers' | 'evidence'>;

/** What the trials for one aim share. */
interface Test {
  trials: Trials;
  aim: Aim;
  /** As for `--set`. */
  settings: string[];
  before: Result;
}

const UNFINISHED = 'The search for remedies has not finished.';
const NEXT_STEP = 'No change that napkin has tried is enough. This one removes the first cause; then ask again.';

/** Writes a setting as of `--set`. */
function applySetting(draft: Draft, setting: string): void {
  const [, address, value] = setting.match(/^(.*?)=(.*)$/s)!;
  if (value === 'null') draft.remove(draft.design.pathOf(address));
  else draft.set(draft.design.pathOf(address), typed(value) ?? '');
}

const costOf = (amount: number, currency: string) => amount > 0 ? `${price(amount, {currency})} more a month` : 'free';

/** True if an objective that was missed holds, and no other one is newly missed. */
function winsObjective(before: Result, after: Result): boolean {
  const verdicts = after.expectations.map(({text, verdict}) =>
    [before.expectations.find(one => one.text === text)?.verdict === 'missed', verdict]);
  return verdicts.some(([wasMissed, verdict]) => wasMissed && verdict === 'met')
    && verdicts.every(([wasMissed, verdict]) => wasMissed || verdict !== 'missed');
}

/** Objectives with the same cause repeat its sentences. */
const evidenceOf = ({answer}: Why) => [...new Set([...answer.evidence, ...answer.details, ...answer.caveats])];

function promiseOf({promise, seconds}: Aim, offers: Offer[]): string {
  const [subject, verb] = offers.length > 1 ? ['each of these', 'Each of these'] : ['this', 'This'];
  return (offers[0].isEnough ? `With ${subject}, ${promise}.` : `${verb} helps, but is not enough.`)
    + (seconds ? ' The run gets longer to show it.' : '');
}

function namesOf({design, playback}: Board): Names {
  const {data} = playback.run!;
  return {
    server(address) {
      const owner = data.components.find(({count, instances}) => count === 1 && instances[0]?.address === address);
      return owner ? `the only server of ${owner.name}` : placesInWords(address, data);
    },
    worker: (component, resource) => design.workerOf(component, resource)?.id,
    delivered(component, resource) {
      const calls = playback.callsOf([design.partInResult(component)!], [design.workerOf(component, resource)!]);
      return trafficOf(calls, new Moment(data, data.duration)).sent;
    },
  };
}

export class Remedies {
  private answer?: Answer;

  constructor(private readonly board: Board, private readonly program: Program) {
    board.desk.on('edit', () => this.current || this.answer?.search?.abort());
  }

  private get current(): Answer | undefined {
    return this.answer?.version === this.board.desk.version ? this.answer : undefined;
  }

  async ask(): Promise<void> {
    if (this.current?.search) return;
    const {board, board: {desk, design}} = this;
    const {result} = board.playback.run!;
    const names = namesOf(board);
    const {loop} = board;
    const answer: Answer = this.answer = {version: desk.version,
      cause: loop ? loopInWords(loop) : causeOf(result!, names),
      state: 'Trying remedies …', explained: [], evidence: [], offers: [], search: new AbortController()};
    board.playback.pause();
    board.draw();
    byId('mending').focus();
    // A lesson owns its objectives.
    const aims = design.data.lesson ? [OWN_AIM]
      : aimsOf(result!, name => shapeOf(design.partInResult(name)?.kind ?? '') === 'pipe');
    answer.state = await (loop ? this.endLoop(answer, result!, loop) : this.search(answer, result!, aims));
    if (answer.explained.some(one => one.withdrawn)) {
      answer.cause = causeOf({...result!, episodes: [], causes: answer.explained.map(one => one.cause)}, names);
    }
    answer.search!.abort();
    delete answer.search;
    board.draw();
  }

  close(): void {
    if (this.current?.search) this.board.judge.stopExplaining();
    this.answer?.search?.abort();
    this.answer = undefined;
  }

  view(): ComponentChild {
    const {board, current} = this;
    if (!current) return null;
    const lost = current.explained.find(one => one.lost_part)?.lost_part ?? '';
    const evidence = current.evidence.filter(sentence => sentence !== lost).join(' ');
    const onToggle = ({target}: Event) => (target as Element).scrollIntoView({block: 'nearest'});
    return h('div', {'id': 'remedies', 'aria-busy': Boolean(current.search)}, h('b', {}, current.cause),
      h('p', {}, `${lost} ${current.state} `, press('Read the report', () => board.judge.reveal(), {class: 'link'})),
      current.offers.map(offer => press([`${offer.label} `, h('small', {}, offer.facts.join('; '))],
        () => this.apply(offer), {class: 'remedy'})),
      evidence && h('details', {onToggle}, h('summary', {}, 'Evidence'), h('p', {}, evidence)));
  }

  /** Offers each change that ends the loop and leaves a design that runs. */
  private async endLoop(answer: Answer, result: Result, loop: Loop): Promise<string> {
    const {signal} = answer.search!;
    const trials = new Trials(this.board.desk, this.program, signal);
    for (const {label, drawbacks, apply} of loopCuresOf(this.board, loop)) {
      const draft = this.draftWith(apply);
      const after = draft && !loopIn(draft.design) && await trials.run(draft.text, []);
      if (signal.aborted) return UNFINISHED;
      if (!after) continue;
      answer.offers.push({label, text: draft.text, isEnough: true,
        facts: [gainOf(result, after), ...drawbacks].filter(Boolean)});
    }
    return 'No number of servers is enough for a loop. Change one of its red arrows.';
  }

  /** Takes the first aim that has remedies, and returns how the search has ended. */
  private async search(answer: Answer, result: Result, aims: Aim[]): Promise<string> {
    const {board, board: {desk, design}} = this;
    const {signal} = answer.search!;
    const trials = new Trials(desk, this.program, signal);
    // The task of a lesson allows only certain settings.
    const cures = design.data.lesson ? [] : curesOf(board, result);
    let partial: Ending | undefined;
    let next: Ending | undefined;
    for (const aim of aims) {
      const longer = aim.seconds ? [`run.duration=${aim.seconds}s`] : [];
      const settings = aim.objectives ? [...longer, `expect=${JSON.stringify(aim.objectives)}`, 'claims=[]'] : [];
      const asked = board.judge.explain(settings).then(why => (why || answer.search?.abort(), why));
      const before = aim.seconds ? await trials.run(desk.work.text, settings) : result;
      const tried: Offer[] = [];
      const attempt = async (cure: Cure, remedy?: Remedy) => {
        if (tried.some(({label}) => label === cure.label)) return;
        const offer = before && !signal.aborted && await this.confirm({trials, aim, settings, before}, cure, remedy);
        if (!offer || signal.aborted) return;
        tried.push(offer);
        answer.offers = tried.filter(({isEnough}) => isEnough);
        board.draw();
      };
      for (const cure of cures) await attempt(cure);
      const why = await asked;
      if (!why || signal.aborted) return UNFINISHED;
      answer.explained = why.explained;
      answer.evidence = evidenceOf(why);
      const found = new Map(why.explained.flatMap(one => one.remedies).map(one => [one.settings.join(), one]));
      for (const remedy of found.values()) await attempt(this.cureOf(remedy), remedy);
      if (signal.aborted) return UNFINISHED;
      if (answer.offers.length > 0) return promiseOf(aim, answer.offers);
      const {evidence} = answer;
      if (tried.length > 0) partial ??= {state: promiseOf(aim, tried), offers: tried, evidence};
      const step = why.next_step && this.stepOf(why.next_step);
      if (step) next ??= {state: NEXT_STEP, offers: [step], evidence};
    }
    const ending = partial ?? next;
    Object.assign(answer, ending);
    return ending?.state
      ?? answer.explained.find(one => one.no_remedy)?.no_remedy ?? 'No change that napkin has tried helps the users.';
  }

  private cureOf({changes, settings, gives_up: losses, risks}: Remedy): Cure {
    return {label: deedsOf(this.board.design, this.board.language!, changes), drawbacks: [...losses, ...risks],
      apply: draft => settings.forEach(one => applySetting(draft, one))};
  }

  /** The users may gain nothing from it yet, so no run could confirm it. */
  private stepOf(step: Remedy): Offer | undefined {
    const cure = this.cureOf(step);
    const draft = this.draftWith(cure.apply);
    const dollars = step.extra_dollars_per_month;
    return draft && {label: cure.label, text: draft.text, isEnough: false,
      facts: [...dollars === null ? [] : [costOf(dollars, 'USD')], ...cure.drawbacks]};
  }

  /** Nothing if the drawing refuses the change. */
  private draftWith(change: (draft: Draft) => void): Draft | undefined {
    const draft = this.board.draft();
    try {
      change(draft);
    } catch (error) {
      if (error instanceof Refusal) return undefined;
      throw error;
    }
    return draft;
  }

  /** Nothing unless a run shows that the cure helps. With `remedy`, `napkin why` has confirmed it for one objective. */
  private async confirm(test: Test, cure: Cure, remedy?: Remedy): Promise<Offer | undefined> {
    const {trials, aim, settings, before} = test;
    const draft = this.draftWith(changed => {
      cure.apply(changed);
      if (aim.seconds) applySetting(changed, `run.duration=${aim.seconds}s`);
    });
    if (!draft) return undefined;
    const after = await trials.run(draft.text, settings);
    const gain = after ? gainOf(before, after) : '';
    // An objective of the scenario may concern something that these figures lack, such as lost writes.
    const mustGain = Boolean(aim.objectives) || failsByOverload(before);
    const isEnough = aim.objectives ? Boolean(after && !isMissed(after))
      : Boolean(remedy ?? (after && winsObjective(before, after)));
    if ((mustGain && !gain) || !(remedy ?? isEnough)) return undefined;
    const dollars = remedy?.extra_dollars_per_month ?? null;
    const extra = !remedy ? await trials.extraOf(draft.text) : dollars !== null && {amount: dollars, currency: 'USD'};
    return {label: cure.label, text: draft.text, isEnough,
      facts: [gain, extra ? costOf(extra.amount, extra.currency) : '', ...cure.drawbacks].filter(Boolean)};
  }

  /** Plays the run again from just before its harm. */
  private apply({text}: Offer): void {
    const {board} = this;
    const since = board.playback.run?.result?.episodes.at(0)?.since_ns;
    if (!board.change(draft => draft.text = text)) return;
    if (board.desk.work.places) board.keepPlaces();  // of a new box
    board.display.reveal();
    byId('run').focus({preventScroll: true});
    void board.judge.run({moment: since ? {t: Math.max(0, since / 1e9 - 1), play: true} : board.judge.moment});
  }
}
