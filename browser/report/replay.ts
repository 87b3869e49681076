// The replay: a player with a time slider, the diagram, and the inside of one component, all at the moment of a clock.
import type {Clock} from './clock';
import type {Component, Mark, ReplayData} from './data';
import {Diagram} from './diagram';
import {html} from './dom';
import {Moment} from './moment';
import {isEmbedded, linkButton, linkTo, listen, openMenu, tellParent, type Action, type Wish} from './outside';
import {Panel} from './panel';
import {Player} from './player';
import {Strip} from './strip';
import {moment as momentText} from './units';
import {placesInWords} from './words';

/** The moment and component that tell most about a run: its first fault, a long backlog, or its busiest part. */
function openingOf({marks, components, duration, times, warmUp}: ReplayData): {time: number; view: Component} {
  const named = (name?: string) => components.find(one => one.name === name);
  const busiest = components.find(one => one.tag) ?? components.findLast(one => one.insides.length) ?? components[0];
  const first = marks.find(one => one.type === 'fault' && one.time > 0) ?? marks.find(one => one.time > 0);
  let longest = {messages: 200, time: (warmUp + duration) / 2, view: busiest};
  for (const view of components) {
    for (const [frame, {partitions = []}] of view.insides) {
      const messages = partitions.reduce((sum, [, , backlog]) => sum + Math.max(0, ...backlog), 0);
      if (messages > longest.messages) longest = {messages, time: times[frame], view};
    }
  }
  if (!first || (longest.messages > 200 && (first.type !== 'fault' || longest.time < first.time))) return longest;
  const next = marks.find(one => one.time > first.time + duration / 50)?.time ?? duration;
  const decided = marks.find(one => one.time >= first.time && named(one.component));
  const soonAfter = marks.find(one => one.time > first.time && one.time < next);
  const time = ((soonAfter ?? first).time + next) / 2;
  return {time, view: named(decided?.component) ?? longest.view};
}

export class Replay {
  private readonly diagram: Diagram;
  private readonly panel = new Panel();
  private readonly player: Player;
  private readonly strip: Strip;
  private view: Component;
  private actions: Action[] = [];
  private width = 0;

  constructor(private readonly root: HTMLElement, private readonly data: ReplayData, private readonly clock: Clock) {
    const opening = openingOf(data);
    this.view = opening.view;
    this.diagram = new Diagram(data);
    this.player = new Player(data, clock, mark => this.visit(mark));
    this.strip = new Strip(data, clock);
    if (!isEmbedded) this.player.controls.append(linkButton(() => linkTo(this.now, this.view.name)));
    root.replaceChildren(html('div', {class: 'player'}, this.player.controls, this.strip.element, this.player.story),
      this.diagram.element, this.panel.element, this.player.list() ?? '');
    this.panel.open(this.view, false);
    clock.now = opening.time;
    clock.whenMoved(() => this.show());
    clock.whenZoomed(() => this.draw());
    new ResizeObserver(() => this.fit()).observe(root);
    root.addEventListener('click', event => this.choose(event.target as Element));
    root.addEventListener('keydown', event => this.press(event));
    this.fit();
  }

  /** Follows links and messages from now on. */
  start(): void {
    this.clock.move(this.now);
    listen(wish => this.grant(wish), actions => {
      this.actions = actions;
      this.root.classList.toggle('acts', actions.length > 0);
      this.open(this.view);
    });
    tellParent({napkin: 'ready'});
  }

  private get now(): number {
    return this.clock.now ?? 0;
  }

  private fit(): void {
    const width = this.root.clientWidth;
    if (width === 0 || width === this.width) return;
    this.width = width;
    this.panel.width = width - 36;
    this.diagram.fit(width);
    this.draw();
    this.show();
  }

  private draw(): void {
    this.strip.draw(this.width || 600, this.view);
    this.strip.show(this.now);
  }

  private show(): void {
    const moment = new Moment(this.data, this.now);
    this.root.classList.toggle('playing', this.player.isPlaying);
    this.player.show(moment);
    this.strip.show(moment.time);
    this.diagram.show(moment, this.view.name);
    this.panel.show(moment);
    tellParent({napkin: 'moment', t: moment.time, view: this.view.name});
  }

  private open(view: Component | undefined): void {
    if (!view) return;
    this.view = view;
    this.panel.open(view, this.actions.length > 0);
    this.draw();
    this.show();
  }

  private named(name: unknown): Component | undefined {
    const {components} = this.data;
    // A name without its region or group means the first such component.
    return components.find(one => one.name === name) ?? components.find(one => one.name.endsWith(`.${name}`));
  }

  private visit(mark: Mark): void {
    this.clock.move(mark.time);
    if (mark.component !== this.view.name) this.open(this.named(mark.component));
  }

  private grant({t, view, play, scroll}: Wish): void {
    if (view !== this.view.name) this.open(this.named(view));
    if (typeof t === 'number' && Number.isFinite(t)) this.clock.move(t);
    if (play !== undefined) this.player.play(Boolean(play));
    // scrollIntoView would also scroll an embedding page.
    if (scroll) scrollTo(0, this.root.getBoundingClientRect().top + scrollY);
  }

  private choose(target: Element): void {
    const server = target.closest('[data-address]');
    const address = server?.getAttribute('data-address');
    const region = target.closest('[data-fold]')?.getAttribute('data-fold');
    if (region) {
      this.diagram.toggle(region, this.width);
      this.show();
    } else if (server && address && this.actions.length > 0) {
      const t = this.now;
      const owner = this.data.components.find(one => one.instances.some(each => each.address === address));
      openMenu(server, `${placesInWords(address, this.data)} at ${momentText(t, 2)}`, this.actions, ({id}) =>
        tellParent({napkin: 'action', id, address, component: (owner ?? this.view).name, t}));
      if (this.player.isPlaying) this.player.play(false);
    } else {
      this.open(this.named(target.closest('[data-view]')?.getAttribute('data-view')));
    }
  }

  private press(event: KeyboardEvent): void {
    const target = event.target as Element;
    if (event.key === ' ' && target === this.strip.slider) this.player.play(!this.player.isPlaying);
    else if (['Enter', ' '].includes(event.key) && target.matches('[role=button]')) this.choose(target);
    else return;
    event.preventDefault();
  }
}
