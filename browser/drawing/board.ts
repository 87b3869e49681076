// The drawing as a second view of the open scenario. It keeps no design of its own: each action changes the text in the
// editor, and each change of the text gives a new picture. So undo, saved work and links cover both views.
import {render} from 'preact';
import {openMenu} from '../report/outside.ts';
import type {Desk} from '../workplace/desk.ts';
import type {Parts} from '../workplace/parts.ts';
import type {Language, Path} from '../workplace/schema.ts';
import {byId, notify} from '../workplace/text.ts';
import type {OnHelp} from '../workplace/text.ts';
import {addPart, connect, removePart, takesAll} from './actions.ts';
import {legendOf, paletteOf} from './bars.ts';
import {Canvas} from './canvas.ts';
import {Design, USERS, isWithin} from './design.ts';
import type {Flow, Link, Part} from './design.ts';
import {Draft, Refusal} from './draft.ts';
import {Figures} from './figures.ts';
import {inspectorOf} from './inspector.ts';
import {Kinds} from './kinds.ts';
import {boundsOf, layOut, shifted} from './layout.ts';
import type {Box, Layout, Point} from './layout.ts';
import {Playback} from './playback.ts';
import {stepsOf} from './steps.ts';
import {isKeys, keysIn, valueOf} from './values.ts';
import type {Value} from './values.ts';
import {currentView, keepViews, showView} from './views.ts';

/** A design with more parts begins with its groups folded. */
const UNFOLDED_MAX = 12;
/** dagre would block the page for seconds with more. */
const PARTS_MAX = 200;
/** A taller picture takes some space from the steps. */
const TALL_PIXELS = 420;
const NO_DESIGN = new Design('', {'': ''});

export class Board {
  readonly desk: Desk;
  readonly kinds: Kinds;
  readonly figures: Figures;
  readonly playback = new Playback(this);
  readonly canvas = new Canvas(this);
  design = NO_DESIGN;
  layout: Layout = {boxes: [], arrows: []};
  selected = '';
  /** Counts the choices of a box. A renamed box is still the same choice. */
  selections = 0;
  mistaken = new Set<string>();
  private placed = this.layout;
  private flowId = '';
  private readonly unfolded = new Set<string>();
  /** Why the drawing does not show the present text. */
  private obstacle = '';

  constructor({desk, program, tabs}: Parts, readonly onHelp: OnHelp) {
    this.desk = desk;
    this.kinds = new Kinds(desk);
    this.figures = new Figures(this, program);
    keepViews(() => this.read());
    tabs.onReveal = () => this.choose();
    desk.on('open', () => {
      this.design = NO_DESIGN;
      this.selected = this.flowId = '';
      this.unfolded.clear();
      this.mistaken.clear();
      this.figures.clear();
      this.canvas.fit();
    });
    desk.on('edit', () => {
      this.playback.leave();
      this.read();
    });
    byId('inspector').addEventListener('keydown', event => event.key === 'Escape' && this.close());
  }

  get language(): Language | undefined {
    return this.desk.editor.vocabulary?.language;
  }

  /** The operation whose arrows have numbers. */
  get flow(): Flow | undefined {
    const {flows} = this.design;
    return flows.find(({id}) => id === this.flowId) ?? flows.find(({part}) => part.id === this.selected)
      ?? flows.find(flow => !flow.part.keys.arrivals && this.design.callsOf(flow).length > 0) ?? flows[0];
  }

  /** Follows the text. While it is not YAML, the last picture stays. */
  read(): void {
    const {work, files} = this.desk;
    const design = isKeys(valueOf(work.text)) ? new Design(`${work.name}.yaml`, files) : undefined;
    this.obstacle = !design ? 'The text is not valid YAML. Mend it, or undo the last change.'
      : design.parts.length > PARTS_MAX ? `The drawing shows at most ${PARTS_MAX} parts. Use the YAML.` : '';
    if (!this.obstacle) this.design = design!;
    if (currentView() !== 'text') {
      // The worker calculates while this thread places the boxes.
      if (this.obstacle) this.figures.clear();
      else void this.figures.renew();
      this.place();
    }
    this.draw();
  }

  draw(): void {
    const part = currentView() === 'text' || this.obstacle ? undefined : this.design.part(this.selected);
    byId('inspector').hidden = !part;
    if (currentView() === 'text') return;
    const panel = document.activeElement?.closest<HTMLElement>('#steps, #inspector');
    this.layout = shifted(this.placed, this.desk.work.shifts ?? {});
    byId('advice').textContent = this.obstacle || (this.design.parts.length > 0 ? ''
      : 'Add boxes from the palette above. Then drag from the + of a box to the box that it calls.');
    byId('canvas').classList.toggle('stale', Boolean(this.obstacle));
    byId('canvas').classList.toggle('playing', this.playback.isPlaying);
    byId('drawing').classList.toggle('pending', this.figures.isPending);
    render(paletteOf(this), byId('palette'));
    render(legendOf(this), byId('legend'));
    render(this.playback.isShown ? this.playback.view() : [this.playback.offer(), stepsOf(this)], byId('steps'));
    render(part && inspectorOf(this, part), byId('inspector'));
    byId('steps').classList.toggle('played', this.playback.isShown);
    byId('steps').classList.toggle('low', boundsOf(this.placed).height > TALL_PIXELS);
    this.canvas.draw();
    if (document.activeElement === document.body) panel?.focus({preventScroll: true});  // its control is gone
  }

  /** Makes changes as one step to undo. `selected` is the chosen box after them. */
  change(edit: (draft: Draft) => void, selected?: string): void {
    if (this.obstacle) return notify(this.obstacle);
    const draft = this.draft();
    try {
      edit(draft);
    } catch (error) {
      if (error instanceof Refusal) return notify(error.message);
      throw error;
    }
    this.selected = selected ?? this.selected;
    this.desk.editor.replace(draft.text);
  }

  /** Without a value, the key or item is removed. */
  write(path: Path, value?: Value): void {
    this.change(draft => value === undefined ? draft.remove(path) : draft.set(path, value));
  }

  add(kind: string): void {
    let name = '';
    this.change(draft => name = addPart(draft, this.design, this.language!, kind));
    this.select(name);
    this.canvas.fit();
    this.canvas.focus(name);
  }

  remove(part: Part): void {
    if (part.path.length > 0) this.change(draft => removePart(draft, this.design, part));
    this.canvas.focus(part.id);
  }

  /** Draws an arrow. If it could mean several operations, a menu opens at `anchor`. */
  join(from: Part, targets: Part[], anchor: Element): void {
    const {design} = this;
    const reachable = this.targetsOf(from).filter(part => targets.includes(part));
    const addresses = reachable.flatMap(to => this.addressesOf(to, from));
    if (addresses.length === 0) return notify(`${targets[0].name} has no operation that ${from.name} can call.`);
    if (from.id === USERS) return this.write(['entry'], reachable[0].id);
    const flow = this.flow?.part === from ? this.flow : design.flows.find(({part}) => part === from);
    const finish = (chosen: string[]) => {
      this.flowId = flow?.id ?? this.flowId;
      this.change(draft => connect(draft, this.language!, from, chosen, flow));
    };
    if (addresses.length === 1 || (targets.length === 1 && takesAll(this.language!, from))) return finish(addresses);
    openMenu(anchor, `${flow?.id ?? from.id} calls`, addresses.map(id => ({id, label: id})), ({id}) => finish([id]));
  }

  targetsOf(from: Part): Part[] {
    return this.design.parts.filter(to =>
      to !== from && to.id !== USERS && (!to.holder || to.holder === (from.holder ?? from)));
  }

  /** All operations that a part can call. */
  addressesFor(from: Part): string[] {
    return this.targetsOf(from).flatMap(to => this.addressesOf(to, from));
  }

  /** Opens the panel of a box, or unfolds its group. */
  choose(box?: Box): void {
    if (!box?.isGroup) return this.select(box?.id ?? '');
    this.unfolded.add(box.id);
    this.place();
    this.draw();
    this.canvas.focus(box.parts[0].id);
  }

  close(): void {
    this.canvas.focus(this.selected);
    this.select('');
  }

  /** Shows the step or the box that has an arrow. */
  follow(link: Link): void {
    const flow = this.design.flows.find(({path}) => isWithin(link.path, path));
    if (flow) this.showFlow(flow.id);
    else this.select(link.from.id);
  }

  showFlow(id: string): void {
    this.flowId = id;
    this.playback.leave();
    if (currentView() === 'both') showView('drawing');
    this.draw();
  }

  showText(path: Path): void {
    showView('both');
    this.desk.editor.reveal(this.draft().positionOf(path));
    this.desk.editor.view.focus();
  }

  shift({id}: Box, by: Point): void {
    const {work} = this.desk;
    const {x = 0, y = 0} = work.shifts?.[id] ?? {};
    work.shifts = {...work.shifts, [id]: {x: x + by.x, y: y + by.y}};
    this.draw();
  }

  /** Puts all boxes back, and folds the groups of a large design. */
  tidy(): void {
    delete this.desk.work.shifts;
    this.desk.save();
    this.unfolded.clear();
    this.place();
    this.draw();
    this.canvas.fit();
  }

  /** Marks the boxes that have the mistakes at these positions of the text. */
  mark(positions: number[]): void {
    const draft = this.draft();
    this.mistaken = new Set(positions.flatMap(position => {
      const path = draft.pathAt(position);
      return this.design.parts.findLast(part => part.path.length > 0 && isWithin(path, part.path))?.id ?? [];
    }));
    this.draw();
  }

  private select(id: string): void {
    // A field must write its text while its box is still the chosen one.
    byId('inspector').querySelector<HTMLElement>('input:focus')?.blur();
    this.selections += Number(id !== this.selected);
    const own = this.design.flows.filter(({part}) => part.id === id);
    this.flowId = (own.length === 0 || own.includes(this.flow!) ? this.flow : own[0])?.id ?? '';
    this.selected = id;
    this.draw();
    byId('inspector').scrollTop = 0;
    const path = currentView() === 'both' && !this.obstacle && this.design.part(id)?.path;
    if (path) this.desk.editor.reveal(this.draft().positionOf(path));
  }

  private draft(): Draft {
    const {work, files} = this.desk;
    return new Draft(work.text, `${work.name}.yaml`, files);
  }

  private place(): void {
    const {parts} = this.design;
    const groups = parts.length > UNFOLDED_MAX ? parts.flatMap(({group}) => group ?? []) : [];
    this.placed = layOut(this.design, new Set(groups.filter(group => !this.unfolded.has(group)
      && groups.indexOf(group) !== groups.lastIndexOf(group))));
  }

  private addressesOf(to: Part, from: Part): string[] {
    const {design} = this;
    if (to.path.length === 0) {
      return Object.keys(keysIn(design.question.offers)).filter(offer => offer.startsWith(`${to.id}.`));
    }
    // A part with `to` has the operations that it passes on.
    const [servers, operations] = [new Set([to]), new Set<string>()];
    for (const server of servers) {
      const passed = design.links.filter(link => isWithin(link.path, [...server.path, 'to']));
      passed.forEach(link => link.operation ? operations.add(link.operation) : link.to && servers.add(link.to));
      const own = server.keys.on ? Object.keys(keysIn(server.keys.on)) : this.kinds.operationsOf(server.kind);
      if (passed.length === 0 || !Array.isArray(server.keys.to)) own.forEach(name => operations.add(name));
    }
    return [...operations].map(name => `${design.addressOf(to, from)}.${name}`);
  }
}
