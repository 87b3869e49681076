// The state of the drawing, and the actions of its user. It keeps no design of its own: each action changes the text in
// the editor, and each change of the text gives a new picture. So undo, saved work and links cover both views.
import type {Point} from '../report/layout.ts';
import type {Desk} from '../workplace/desk.ts';
import type {Judge} from '../workplace/judge.ts';
import type {Parts} from '../workplace/parts.ts';
import type {Showing} from '../workplace/replay.ts';
import type {Language, Path} from '../workplace/schema.ts';
import type {Note} from '../workplace/shelf.ts';
import {byId, notify} from '../workplace/text.ts';
import type {OnHelp} from '../workplace/text.ts';
import {addPart, operationsOf, removePart} from './actions.ts';
import {Design, isWithin} from './design.ts';
import type {Flow, Link, Part} from './design.ts';
import {Draft, Refusal} from './draft.ts';
import {Figures} from './figures.ts';
import {Kinds} from './kinds.ts';
import {arranged, placed, placesOf, shifted} from './layout.ts';
import type {Box, Layout} from './layout.ts';
import {loopIn} from './loops.ts';
import type {Loop} from './loops.ts';
import type {Meaning} from './meanings.ts';
import {Needs} from './needs.ts';
import {slipsOf} from './notes.ts';
import type {Slip} from './notes.ts';
import {openedSize} from './opened.ts';
import {Playback} from './playback.ts';
import {uprightSheet} from './upright.ts';
import type {Sheet} from './upright.ts';
import {isKeys, valueOf} from './values.ts';
import type {Value} from './values.ts';
import {currentView, isNarrow, phoneRoom, showView} from './views.ts';

/** What shows the board. */
export interface Display {
  draw(): void;
  /** Draws only what depends on the moment of the run. */
  drawMoment(): void;
  focus(id: string): void;
  /** Brings the whole picture into view, unless it is there. */
  reveal(): void;
}

/** An arrow with its meanings, and the texts before and after it was drawn. */
interface Drawn {
  from: string;
  targets: string[];
  meanings: Meaning[];
  chosen: Meaning;
  before: string;
  after: string;
}

/** A design with more parts begins with its groups folded. */
const UNFOLDED_MAX = 12;
/** dagre would block the page for seconds with more. */
const PARTS_MAX = 200;
const NO_DESIGN = new Design('', {'': ''});

export class Board {
  readonly desk: Desk;
  readonly kinds: Kinds;
  readonly figures: Figures;
  readonly playback: Playback;
  design = NO_DESIGN;
  needs = new Needs(NO_DESIGN);
  loop?: Loop;
  layout: Layout = {boxes: [], arrows: [], isAcross: true};
  selected = '';
  /** Counts the choices of a box. A renamed box is still the same choice. */
  selections = 0;
  flowId = '';
  showsSteps = false;
  showsInside = false;
  mistaken = new Set<string>();
  /** The boxes that list their servers. */
  readonly opened = new Set<string>();
  /** The boxes and notes that move together, and that Delete removes. */
  readonly picked = new Set<string>();
  drawn?: Drawn;
  /** The version of the text whose run gets longer until its move of data ends. */
  followed = '';
  /** Why the drawing does not show the present text. */
  obstacle = '';
  private automatic = this.layout;
  /** With the places of the work. */
  private own = this.layout;
  /** What a phone shows in place of a wide drawing, until its user moves something. */
  private upright?: Sheet;
  private hasMoved = false;
  private readonly unfolded = new Set<string>();

  constructor({desk, program}: Parts, readonly judge: Judge, readonly onHelp: OnHelp,
    readonly display: Display) {
    this.desk = desk;
    this.kinds = new Kinds(desk);
    this.figures = new Figures(desk, program, () => this.draw());
    this.playback = new Playback(desk, () => display.drawMoment());
    desk.on('open', () => {
      this.design = NO_DESIGN;
      this.selected = this.flowId = '';
      this.showsSteps = this.showsInside = this.hasMoved = false;
      this.drawn = undefined;
      [this.unfolded, this.mistaken, this.opened, this.picked].forEach(set => set.clear());
      this.figures.clear();
    });
    desk.on('edit', () => this.read());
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

  get slips(): Slip[] {
    // The sheet has its size before the first work is open.
    return slipsOf(this.upright?.notes ?? this.desk.work?.notes);
  }

  /** The arrow that the last change has drawn. */
  get lastDrawn(): Drawn | undefined {
    return this.drawn?.after === this.desk.work.text ? this.drawn : undefined;
  }

  /** Follows the text. While it is not YAML, the last picture stays. */
  read(): void {
    const {work, files} = this.desk;
    const design = isKeys(valueOf(work.text)) ? new Design(`${work.name}.yaml`, files) : undefined;
    this.obstacle = !design ? 'The text is not valid YAML. Mend it, or undo the last change.'
      : design.parts.length > PARTS_MAX ? `The drawing shows at most ${PARTS_MAX} parts. Use the YAML.` : '';
    if (!this.obstacle) this.design = design!;
    this.loop = loopIn(this.design);
    // In the YAML, an unfinished part is a mistake like any other.
    this.needs = new Needs(this.design, this.obstacle || currentView() === 'text' ? undefined : this.language);
    if (currentView() !== 'text') {
      // The worker calculates while this thread places the boxes.
      if (this.obstacle) this.figures.clear();
      else void this.figures.renew(this.design);
    }
    this.arrange();
  }

  draw(): void {
    const {work} = this.desk;
    const places = work.places ?? (work.shifts && shifted(this.automatic, work.shifts));
    this.own = places ? placed(this.automatic, places) : this.automatic;
    this.upright = isNarrow.matches && !this.hasMoved
      ? uprightSheet({layout: this.own, notes: work.notes ?? []}, this.automatic, phoneRoom()) : undefined;
    this.layout = this.upright?.layout ?? this.own;
    this.display.draw();
  }

  /** Shows a run on the picture. The box of its view opens. */
  show(showing: Showing): void {
    this.playback.load(showing, this.design);
    const part = !showing.round && this.design.partInResult(showing.moment?.view ?? '');
    if (part) this.opened.add(part.id);
    this.arrange();
    if (part) this.display.reveal();
  }

  /** Shows the algorithms of a component, such as its ring. */
  showInside(component: string): void {
    this.showsInside = true;
    this.select(this.design.partInResult(component)?.id ?? '');
    byId('drawing').scrollIntoView();  // on a phone, it is below the lesson
  }

  /** Makes changes as one step to undo. `selected` is the new name of the chosen box. Returns false for a refusal. */
  change(edit: (draft: Draft) => void, selected = this.selected): boolean {
    const draft = this.draft();
    try {
      if (this.obstacle) throw new Refusal(this.obstacle);
      edit(draft);
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      notify(error.message);
      return false;
    }
    const {work} = this.desk;
    // A renamed box, and each part in its memory, keeps its place. The old names keep theirs for an undo.
    for (const [id, point] of Object.entries(work.places ?? {})) {
      if (`${id}.`.startsWith(`${this.selected}.`)) work.places![selected + id.slice(this.selected.length)] = point;
    }
    this.selected = selected;
    byId('notices').replaceChildren();
    this.desk.editor.replace(draft.text);
    return true;
  }

  /** Without a value, the key or item is removed. */
  write(path: Path, value?: Value): void {
    const complete = typeof value === 'string' ? this.language?.withUnit(this.design.data, path, value) : undefined;
    this.change(draft => value === undefined ? draft.remove(path) : draft.set(path, complete ?? value));
  }

  /** A dropped box stays at its point. Any other one gets a free place, and opens its panel. */
  add(kind: string, point?: Point): void {
    let name = '';
    if (point && this.upright) this.notePlaces();
    this.keepPlaces(Boolean(point));
    const isAdded = this.change(draft => {
      name = addPart(draft, this.design, this.language!, kind);
      if (point) this.desk.work.places![name] = point;
      else delete this.desk.work.places![name];
    });
    if (!isAdded) return;
    this.keepPlaces();
    if (!point) this.select(name);
    if (!point) this.display.reveal();
    this.display.focus(name);
  }

  /** Removes boxes and notes. A folded group and a part of the question stay. */
  remove(ids: string[]): void {
    const own = (design: Design, id: string) => design.parts.find(part => part.id === id && part.path.length > 0);
    const kept = slipsOf(this.desk.work.notes).filter(({id}) => !ids.includes(id)).map(({note}) => note);
    this.picked.clear();
    if (kept.length < this.slips.length) this.setNotes(kept);
    this.change(draft => ids.forEach(id => {
      const {design} = draft;
      const part = own(design, id);
      if (part) removePart(draft, design.links, part);
    }));
    this.draw();
    this.display.focus(ids[0]);
  }

  /** Replaces the notes as one step to undo. */
  setNotes(notes: Note[]): void {
    this.notePlaces();
    this.keepPlaces();
    this.desk.work.notes = notes;
    this.picked.clear();
    this.desk.save();
    this.draw();
  }

  /** Selects boxes and notes, without a panel. */
  pick(ids: string[]): void {
    this.picked.clear();
    ids.forEach(id => this.picked.add(id));
    this.display.drawMoment();
  }

  /** All operations that a part can call. */
  addressesFor(from: Part): string[] {
    const {design, language} = this;
    return design.targetsOf(from).flatMap(to =>
      (language ? operationsOf(design, language, to) : []).map(name => `${design.addressOf(to, from)}.${name}`));
  }

  /** Opens the panel of a box, or unfolds its group. */
  choose(box?: Box): void {
    this.picked.clear();
    if (!box?.isGroup) return this.select(box?.id ?? '');
    this.unfolded.add(box.id);
    this.arrange();
    this.display.reveal();
    this.display.focus(box.parts[0].id);
  }

  close(): void {
    this.display.focus(this.selected);
    this.select('');
  }

  /** Opens a box into its servers, or closes it. */
  toggle({id}: Box): void {
    if (!this.opened.delete(id)) this.opened.add(id);
    this.arrange();
    this.display.reveal();
  }

  /** Shows the step or the box that has an arrow. */
  follow(link: Link): void {
    const flow = this.design.flows.find(({path}) => isWithin(link.path, path));
    if (flow) this.showFlow(flow.id);
    else this.select(link.from.id);
  }

  showFlow(id: string): void {
    this.flowId = id;
    this.showSteps(true);
  }

  showSteps(isShown: boolean): void {
    this.showsSteps = isShown;
    if (isShown) showView('drawing');
    this.draw();
  }

  showText(path: Path): void {
    showView('both');
    this.desk.editor.reveal(this.draft().positionOf(path));
    this.desk.editor.view.focus();
  }

  /** From now on, no change of the design moves a box. Before a move, the work takes the places that a phone shows. */
  keepPlaces(isMove = false): void {
    const {work} = this.desk;
    this.hasMoved ||= isMove && isNarrow.matches;
    if (isMove && this.upright) Object.assign(work, {places: placesOf(this.layout), notes: this.upright.notes});
    work.places = {...placesOf(this.own), ...work.places};  // an opened box moves others only for a while
    delete work.shifts;
  }

  /** Call this before a move, to make it one step to undo. */
  notePlaces(): void {
    const {work, editor} = this.desk;
    const copy = () => structuredClone({places: work.places, shifts: work.shifts, notes: work.notes});
    let other = copy();
    editor.noteStep(() => {
      const present = copy();
      Object.assign(work, other);
      other = present;
      this.hasMoved = false;
      this.picked.clear();
      this.desk.save();
      this.draw();
      this.display.reveal();
    });
  }

  /** Moves boxes and notes. */
  shift(ids: string[], by: Point): void {
    this.keepPlaces(true);
    const {work} = this.desk;
    const moved = ({x, y}: Point) => ({x: x + by.x, y: y + by.y});
    for (const {id} of this.layout.boxes) if (ids.includes(id)) work.places![id] = moved(work.places![id]);
    work.notes &&= this.slips.map(({id, note}) => ids.includes(id) ? {...note, ...moved(note)} : note);
    this.draw();
  }

  /** Gives the places back to dagre, and folds the groups of a large design. */
  tidy(): void {
    const {work} = this.desk;
    if (work.places ?? work.shifts) this.notePlaces();
    delete work.shifts;
    delete work.places;
    this.desk.save();
    this.unfolded.clear();
    this.arrange();
  }

  /** True if the mistake at this position of the text only tells that the design is unfinished. */
  excuses(position: number): boolean {
    return this.needs.excuses(this.partAt(position));
  }

  /** Marks the boxes that have the mistakes at these positions of the text. */
  mark(positions: number[]): void {
    this.mistaken = new Set(positions.flatMap(position => this.partAt(position)?.id ?? []));
    this.draw();
  }

  draft(): Draft {
    const {work, files} = this.desk;
    return new Draft(work.text, `${work.name}.yaml`, files);
  }

  private partAt(position: number): Part | undefined {
    const path = this.draft().pathAt(position);
    return this.design.parts.findLast(part => part.path.length > 0 && isWithin(path, part.path));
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

  private arrange(): void {
    const {parts} = this.design;
    const groups = parts.length > UNFOLDED_MAX ? parts.flatMap(({group}) => group ?? []) : [];
    const folded = groups.filter(one => !this.unfolded.has(one) && groups.indexOf(one) !== groups.lastIndexOf(one));
    if (currentView() !== 'text') {
      this.automatic = arranged(this.design, new Set(folded), !isNarrow.matches,
        box => this.opened.has(box.id) ? openedSize(this.playback.componentsOf(box.parts)) : undefined);
    }
    this.draw();
  }
}
