// The replay: a player with a time slider, the diagram, and the inside of one component, all at the moment of a clock.
import type {Clock} from './clock';
import type {Component, Mark, ReplayData} from './data';
import {Moment} from './moment';
import {openingOf} from './opening';
import {isEmbedded, linkButton, linkTo, listen, openMenu, tellParent, type Action, type Wish} from './outside';
import {Overview} from './overview';
import {Panel} from './panel';
import {Player} from './player';
import {moment as momentText} from './units';
import {placesInWords} from './words';

/** From this width on, the story can have two columns; see replay.css. */
const WIDE_PIXELS = 900;

export class Replay {
  private readonly diagram: Overview;
  private readonly panel = new Panel();
  private readonly player: Player;
  private view: Component;
  private actions: Action[] = [];
  private width = 0;

  constructor(private readonly root: HTMLElement, private readonly data: ReplayData, private readonly clock: Clock) {
    const opening = openingOf(data);
    this.view = opening.view;
    this.diagram = new Overview(data, () => this.show());
    this.player = new Player(data, clock, mark => this.visit(mark));
    this.player.controls.append(this.diagram.switch);
    if (!isEmbedded) this.player.controls.append(linkButton(() => linkTo(this.now, this.view.name)));
    root.replaceChildren(this.diagram.element, this.player.element, this.panel.element, this.player.list() ?? '');
    this.panel.open(this.view, false);
    clock.now = opening.time;
    clock.whenMoved(() => this.show());
    new ResizeObserver(() => this.fit()).observe(root);
    root.addEventListener('click', event => this.choose(event.target as Element));
    root.addEventListener('keydown', event => this.press(event));
    if (!isEmbedded && innerWidth >= WIDE_PIXELS) this.makeRoom();
    this.fit();
  }

  /** Brings the whole picture onto the first screen: the story becomes compact first, and then the picture. */
  private makeRoom(): void {
    const fits = () => this.diagram.fitsFirstScreen(this.root.clientWidth);
    if (!fits()) document.querySelector('.first')?.classList.add('compact');
    if (!fits()) this.diagram.makeCompact();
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
    this.player.draw(this.view);
    this.show();
  }

  private show(): void {
    const moment = new Moment(this.data, this.now);
    this.root.classList.toggle('playing', this.player.isPlaying);
    this.player.show(moment);
    this.diagram.show(moment, this.view.name);
    this.panel.show(moment);
    tellParent({napkin: 'moment', t: moment.time, view: this.view.name});
  }

  private open(view: Component | undefined): void {
    if (!view) return;
    this.view = view;
    this.panel.open(view, this.actions.length > 0);
    this.player.draw(view);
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

  private grant({t, view, play, scroll, picture}: Wish): void {
    if (picture !== undefined) (this.root.closest('section') ?? this.root).hidden = !picture;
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
      this.diagram.focus(region);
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
    if (!['Enter', ' '].includes(event.key) || !target.matches('[role=button]')) return;
    this.choose(target);
    event.preventDefault();
  }
}
