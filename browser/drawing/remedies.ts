// The answer to "Why?": the cause at once, and then the remedies that `napkin why` has confirmed by runs.
import {h} from 'preact';
import type {ComponentChild} from 'preact';
import {shapeOf} from '../report/shapes.ts';
import {placesInWords} from '../report/words.ts';
import type {Explanation, Remedy} from '../workplace/result.ts';
import {byId, price} from '../workplace/text.ts';
import type {Board} from './board.ts';
import {press} from './controls.ts';
import type {Draft} from './draft.ts';
import {OWN_AIM, aimsOf, causeOf} from './harm.ts';
import type {Aim} from './harm.ts';
import {typed, wordsOf} from './values.ts';

interface Answer {
  /** Of the desk. */
  version: string;
  cause: string;
  state: string;
  /** Of the last aim that was tried. */
  explained: Explanation[];
  remedies: Remedy[];
  isSearching: boolean;
}

/** Writes a setting as of `--set`. */
function applySetting(draft: Draft, setting: string): void {
  const [, address, value] = setting.match(/^(.*?)=(.*)$/s)!;
  if (value === 'null') draft.remove(draft.design.pathOf(address));
  else draft.set(draft.design.pathOf(address), typed(value) ?? '');
}

function labelOf({changes, extra_dollars_per_month: extra, gives_up: losses, risks}: Remedy): ComponentChild {
  const cost = extra === null ? [] : [extra > 0 ? `${price(extra, {currency: 'USD'})} more a month` : 'free'];
  const steps = changes.map(({key, from, to}) => `${wordsOf(key)}${from ? ` from ${from}` : ''} to ${to}`);
  return [`Set ${steps.join(', and ')} `, h('small', {}, [...cost, ...losses, ...risks].join('; '))];
}

/** One victim, and what further runs have shown. */
function evidenceOf({story, trials, withdrawn, givens}: Explanation): string[] {
  return [...story,
    ...trials.filter(one => one.confirms && one.without).map(one => `A run without "${one.without}" confirms it.`),
    ...withdrawn ? [`Users suffer as much without "${withdrawn}".`] : [],
    ...givens.map(({changes: [{key, from, to}]}) => `It also depends on ${key}: ${to} in place of ${from} would do.`)];
}

export class Remedies {
  private answer?: Answer;

  constructor(private readonly board: Board) {}

  private get current(): Answer | undefined {
    return this.answer?.version === this.board.desk.version ? this.answer : undefined;
  }

  async ask(): Promise<void> {
    if (this.current?.isSearching) return;
    const {board, board: {desk, design}} = this;
    const {result, data} = board.playback.run!;
    const nameOf = (address: string) => {
      const owner = data.components.find(({count, instances}) => count === 1 && instances[0]?.address === address);
      return owner ? `the only server of ${owner.name}` : placesInWords(address, data);
    };
    const answer: Answer = this.answer = {version: desk.version, cause: causeOf(result!, nameOf),
      state: 'Trying remedies …', explained: [], remedies: [], isSearching: true};
    board.playback.pause();
    board.draw();
    byId('mending').focus();
    // A lesson owns its objectives.
    answer.state = await this.search(answer, design.data.lesson ? [OWN_AIM]
      : aimsOf(result!, name => shapeOf(design.partInResult(name)?.kind ?? '') === 'pipe'));
    if (answer.explained.some(one => one.withdrawn)) {
      answer.cause = causeOf({...result!, episodes: [], causes: answer.explained.map(one => one.cause)}, nameOf);
    }
    answer.isSearching = false;
    board.draw();
  }

  close(): void {
    if (this.current?.isSearching) this.board.judge.stopExplaining();
    this.answer = undefined;
  }

  view(): ComponentChild {
    const {board, current} = this;
    if (!current) return null;
    const lost = current.explained.find(one => one.lost_part)?.lost_part ?? '';
    const evidence = current.explained.map(evidenceOf).find(({length}) => length > 0);
    return h('div', {id: 'remedies'}, h('b', {}, current.cause),
      h('p', {}, `${lost} ${current.state} `, press('Read the report', () => board.judge.reveal(), {class: 'link'})),
      current.remedies.map(remedy => press(labelOf(remedy), () => this.apply(remedy), {class: 'remedy'})),
      evidence && h('details', {}, h('summary', {}, 'Evidence'), h('p', {}, evidence.join(' '))));
  }

  /** Takes the first aim that has remedies, and returns how the search has ended. */
  private async search(answer: Answer, aims: Aim[]): Promise<string> {
    for (const {objectives, seconds, promise} of aims) {
      const longer = seconds ? [`run.duration=${seconds}s`] : [];
      const why = await this.board.judge.explain(
        objectives ? [...longer, `expect=${JSON.stringify(objectives)}`, 'claims=[]'] : []);
      if (!why) return 'The search for remedies has not finished.';
      answer.explained = why.explained;
      const found = new Map(why.explained.flatMap(one => one.remedies).map(one => [one.settings.join(), one]));
      answer.remedies = [...found.values()].map(one => ({...one, settings: [...one.settings, ...longer]}));
      const proof = seconds ? ` in a run of ${seconds}s` : '';
      if (found.size > 0) return `With ${found.size > 1 ? 'each of these' : 'this'}, ${promise}${proof}.`;
    }
    return answer.explained.find(one => one.no_remedy)?.no_remedy ?? 'No setting that napkin has tried helps.';
  }

  /** Plays the run again from just before its harm. */
  private apply({settings}: Remedy): void {
    const {board} = this;
    const since = board.playback.run?.result?.episodes.at(0)?.since_ns;
    if (!board.change(draft => settings.forEach(one => applySetting(draft, one)))) return;
    byId('run').focus({preventScroll: true});
    void board.judge.run({moment: since ? {t: Math.max(0, since / 1e9 - 1), play: true} : board.judge.moment});
  }
}
