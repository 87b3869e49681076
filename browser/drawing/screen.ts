// Shows the board: the canvas with its bars, the figures above it, and the panels that open on demand.
import {h, render} from 'preact';
import type {ComponentChild} from 'preact';
import {Panel} from '../report/panel.ts';
import type {Component} from '../report/data.ts';
import {placesInWords} from '../report/words.ts';
import type {Judge} from '../workplace/judge.ts';
import type {Parts} from '../workplace/parts.ts';
import {scaleOf} from '../workplace/scale.ts';
import {byId} from '../workplace/text.ts';
import type {OnHelp} from '../workplace/text.ts';
import {legendOf, paletteOf} from './bars.ts';
import {Board} from './board.ts';
import type {Display} from './board.ts';
import {breakingView, mayBreak, offerFaults} from './breaking.ts';
import {Canvas} from './canvas.ts';
import {Contrast} from './contrast.ts';
import {press} from './controls.ts';
import type {Part} from './design.ts';
import {guardDoubleClicks} from './double_clicks.ts';
import {goalsOf} from './goals.ts';
import {hasHarm, meetsAll} from './harm.ts';
import {inspectorOf} from './inspector.ts';
import {leverOf} from './lever.ts';
import {playedLoadView} from './loads.ts';
import {loopInWords} from './loops.ts';
import {followMove, moveAdviceOf} from './moves.ts';
import {Remedies} from './remedies.ts';
import {scoreOf} from './score.ts';
import {stepsOf} from './steps.ts';
import {currentView, isNarrow, showView} from './views.ts';

/** The verdict of a round, and what happened to one request. */
function roundView({playback, design}: Board): ComponentChild {
  const {round, data} = playback.run ?? {};
  if (!round) return null;
  const lines = round.lines
    ?? [round.text, ...round.story ?? []].map(text => ({text, moment_ns: round.moment_ns, components: []}));
  const scale = scaleOf(round, design.question);
  return [h('h2', {class: round.verdict}, round.title, scale && h('small', {class: 'faint'}, scale)), lines.map(line =>
    press(placesInWords(line.text, data!), () => playback.tell(line),
      {'aria-current': line.text === playback.line?.text}))];
}

const INVITATION = 'Break something: click a box or its bar.';

function adviceOf(board: Board): ComponentChild {
  const {lastDrawn, design, needs} = board;
  if (board.obstacle || design.parts.length === 0) return board.obstacle || needs.next;
  if (board.loop) return `${loopInWords(board.loop)} Click a red arrow to change or remove it.`;
  if (lastDrawn && lastDrawn.meanings.length > 1) {
    return `${lastDrawn.chosen.label}. ${lastDrawn.chosen.note ?? 'Click the arrow for other meanings.'}`;
  }
  return mayBreak(board) ? moveAdviceOf(board) || INVITATION : needs.next;
}

export class Screen implements Display {
  readonly board: Board;
  readonly canvas: Canvas;
  private readonly panel = new Panel();
  private readonly remedies: Remedies;
  private readonly contrast: Contrast;
  private inside?: Component;

  constructor(parts: Parts, judge: Judge, onHelp: OnHelp) {
    const board = this.board = new Board(parts, judge, onHelp, this);
    this.canvas = new Canvas(board);
    this.remedies = new Remedies(board, parts.program);
    this.contrast = new Contrast(board);
    guardDoubleClicks();
    byId('why').addEventListener('click', () => {
      if (currentView() === 'text') showView('both');
      if (isNarrow.matches) board.choose();  // its panel would cover the answer
      void this.remedies.ask();
    });
    byId('mending').addEventListener('keydown', event => event.key === 'Escape' && this.closeMending());
    parts.desk.on('open', () => this.canvas.fit());
    parts.tabs.onReveal = () => board.choose();
    isNarrow.addEventListener('change', () => board.read());
    byId('show-steps').addEventListener('click', () =>
      board.showSteps(!board.showsSteps || currentView() !== 'drawing'));
    byId('inspector').addEventListener('keydown', event => event.key === 'Escape' && board.close());
    const choose = (event: Event) => {
      const server = (event.target as Element).closest('.server[role=button]');
      if (server) event.preventDefault();
      if (server) offerFaults(board, server.getAttribute('data-address')!, server);
    };
    this.panel.element.addEventListener('click', choose);
    this.panel.element.addEventListener('keydown', event => ['Enter', ' '].includes(event.key) && choose(event));
  }

  focus(id: string): void {
    this.canvas.focus(id);
  }

  reveal(): void {
    this.canvas.reveal();
  }

  draw(): void {
    const {board, part} = this;
    const showsSteps = board.showsSteps && currentView() === 'drawing';
    byId('inspector').hidden = !part;
    byId('steps').hidden = !showsSteps;
    byId('show-steps').ariaExpanded = String(showsSteps);
    const result = board.playback.run?.result;
    // In a lesson, the answer concerns only its objectives.
    byId('why').hidden = !result || !hasHarm(result) || Boolean(board.design.data.lesson && meetsAll(result));
    render(result && scoreOf(result), byId('score'));
    if (byId('lever')) render(leverOf(board, byId('lever').dataset.setting!), byId('lever'));
    if (currentView() === 'text') return;
    const focused = document.activeElement?.closest<HTMLElement>('#steps, #inspector');
    const advice = adviceOf(board);
    render(advice, byId('advice'));
    byId('advice').classList.toggle('invites', advice === INVITATION && Boolean(byId('why').hidden));
    byId('advice').classList.toggle('warns', Boolean(board.loop) && !board.obstacle);
    if (!followMove(board)) this.contrast.follow();
    const mending = this.remedies.view() ?? this.contrast.view();
    render(mending && [mending, press('×', () => this.closeMending(), {'class': 'plain', 'aria-label': 'Dismiss'})],
      byId('mending'));
    byId('total').textContent = board.figures.summary;
    byId('canvas').classList.toggle('stale', Boolean(board.obstacle));
    byId('canvas').classList.toggle('blank', board.design.parts.length === 0);
    byId('scenario').classList.toggle('pending', board.figures.isPending);
    document.body.classList.toggle('acts', mayBreak(board));
    render(paletteOf(board, this.canvas), byId('palette'));
    render(goalsOf(board), byId('goals'));
    render(legendOf(board, this.canvas), byId('legend'));
    render(showsSteps && stepsOf(board), byId('steps'));
    render(part && inspectorOf(board, part), byId('inspector'));
    this.drawMoment();
    if (document.activeElement === document.body) focused?.focus({preventScroll: true});  // its control is gone
  }

  drawMoment(): void {
    const {board, part} = this;
    if (currentView() === 'text') return;
    byId('canvas').classList.toggle('playing', Boolean(board.playback.run?.player.isPlaying));
    render(roundView(board), byId('told'));
    if (part) {
      // Between two runs the controls stay, or else the settings below them would move under the pointer.
      byId('at-moment').inert = !board.playback.moment;
      if (board.playback.moment) render([breakingView(board, part), this.insideView(part)], byId('at-moment'));
    }
    if (part?.path.length) {
      byId('played-load').style.visibility = board.playback.moment ? '' : 'hidden';
      if (board.playback.moment) render(playedLoadView(board, part), byId('played-load'));
    }
    this.canvas.draw();
  }

  private closeMending(): void {
    this.remedies.close();
    this.contrast.close();
    this.draw();
    byId(byId('why').hidden ? 'run' : 'why').focus();
  }

  private get part(): Part | undefined {
    return currentView() === 'text' || this.board.obstacle ? undefined : this.board.design.part(this.board.selected);
  }

  /** The servers and the algorithms of the chosen box, as a report shows them. */
  private insideView(part: Part): ComponentChild {
    const {board, panel} = this;
    const {moment} = board.playback;
    const [component] = board.playback.componentsOf([part]);
    if (!moment || !component) return null;
    if (component !== this.inside) panel.open(this.inside = component, mayBreak(board));
    panel.width = byId('inspector').clientWidth - 56;
    if (board.showsInside) panel.show(moment);
    const toggle = () => {
      board.showsInside = !board.showsInside;
      this.drawMoment();
    };
    return [press(`${board.showsInside ? '▾' : '▸'} Look inside`, toggle,
      {'class': 'plain', 'aria-expanded': board.showsInside}),
    board.showsInside && h('div', {ref: (holder: HTMLElement | null) =>
      void (holder && !holder.contains(panel.element) && holder.append(panel.element))})];
  }
}
