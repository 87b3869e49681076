// The sheet with the picture: d3 pans and zooms it, selects and moves its boxes and notes, and pulls new arrows.
// New boxes are dropped on it.
import {drag} from 'd3-drag';
import type {D3DragEvent} from 'd3-drag';
import {select} from 'd3-selection';
import {zoom, zoomIdentity, zoomTransform} from 'd3-zoom';
import type {D3ZoomEvent} from 'd3-zoom';
import {render} from 'preact';
import {ONE_ROW_HEIGHT} from '../report/cells.ts';
import {widthFor} from '../report/diagram.ts';
import {svg} from '../report/dom.ts';
import type {Place, Point} from '../report/layout.ts';
import {pathsOf, shapeOf} from '../report/shapes.ts';
import {byId} from '../workplace/text.ts';
import {join, offerMeanings} from './arrows.ts';
import type {Board} from './board.ts';
import {mayBreak, offerFaults} from './breaking.ts';
import {boundsOf, overlaps} from './layout.ts';
import type {Arrow, Box, Layout} from './layout.ts';
import {askForNote} from './notes.ts';
import type {Slip} from './notes.ts';
import {pictureOf} from './picture.ts';

const FIT_MAX = 1.3;
const CLICK_PIXELS = 4;
const MIDDLE_BUTTON = 1;
/** A notch of a mouse's wheel counts as this many pixels of a pinch. */
const NOTCH_PIXELS = 30;
const STEPS: Record<string, Point> = {
  ArrowLeft: {x: -16, y: 0}, ArrowRight: {x: 16, y: 0}, ArrowUp: {x: 0, y: -16}, ArrowDown: {x: 0, y: 16}};
const EXPORTED_STYLES = ['fill', 'fill-opacity', 'stroke', 'stroke-width', 'stroke-dasharray', 'stroke-linejoin',
  'stroke-linecap', 'opacity', 'paint-order', 'font-size', 'font-weight', 'text-anchor'];

/** `port` is the box from which an arrow is pulled. Without it, the boxes and notes in `ids` move. */
type Grip = Point & {ids: string[], port?: Box, last?: Point};
type Dragging = D3DragEvent<SVGGElement, unknown, Grip>;

export class Canvas {
  private readonly picture = svg('g');
  private readonly band = svg('path', {class: 'band'});
  private readonly ghost = svg('path', {class: 'band'});
  private readonly frame = svg('path', {class: 'band frame'});
  private readonly view = svg('g', {}, this.picture, this.band, this.ghost, this.frame);
  private readonly sheet = svg('svg', {'role': 'group', 'aria-label': 'Boxes and arrows', 'tabindex': -1}, this.view);
  private readonly zooming = zoom<SVGSVGElement, unknown>().scaleExtent([0.1, 3]).clickDistance(CLICK_PIXELS);
  /** The picture fills the sheet until the user pans, zooms or places a box. */
  private isFitted = true;
  private isSteered = false;
  private fitted?: Layout;
  private isDragging = false;
  /** Set from the end of a drag from the palette to the click that follows it. */
  private isCarried = false;

  constructor(private readonly board: Board) {
    byId('canvas').prepend(this.sheet);
    this.zooming.extent(() => [[0, 0], [this.sheet.clientWidth, this.sheet.clientHeight]]);
    this.zooming.on('zoom', ({transform, sourceEvent}: D3ZoomEvent<SVGSVGElement, unknown>) => {
      this.view.setAttribute('transform', String(transform));
      if (sourceEvent) [this.isFitted, this.isSteered] = [false, true];
    });
    this.zooming.filter((event: MouseEvent) => event.type === 'wheel' ? event.ctrlKey || event.metaKey
      : event.type !== 'mousedown' || event.button === MIDDLE_BUTTON);
    this.zooming.wheelDelta(({deltaY}: WheelEvent) => -Math.max(-NOTCH_PIXELS, Math.min(NOTCH_PIXELS, deltaY)) / 100);
    select(this.sheet).call(this.zooming).on('dblclick.zoom', null);
    // A finger pans the sheet, and the mouse selects on it.
    select(this.sheet).call(drag<SVGSVGElement, unknown>().clickDistance(CLICK_PIXELS).container(this.view)
      .touchable(false).on('drag', event => this.enclose(event.subject, event))
      .on('end', () => this.frame.removeAttribute('d')));
    select(this.picture).call(drag<SVGGElement, unknown, Grip | undefined>().clickDistance(CLICK_PIXELS)
      .filter((event: MouseEvent) => !event.button && this.idsAt(event).length > 0)
      .subject(({x, y, sourceEvent}: Dragging) =>
        ({x, y, ids: this.idsAt(sourceEvent), port: sourceEvent.target.closest('.port') && this.boxAt(sourceEvent)}))
      .on('drag', (event: Dragging) => this.pull(event)).on('end', (event: Dragging) => this.drop(event)));
    this.sheet.addEventListener('click', event => this.click(event));
    this.sheet.addEventListener('dblclick', event => this.doubleClick(event));
    this.sheet.addEventListener('wheel', event => this.scroll(event), {passive: false});
    this.sheet.addEventListener('keydown', event => this.press(event));
    new ResizeObserver(() => this.isFitted ? this.fit() : this.reveal()).observe(byId('canvas'));
    new ResizeObserver(() => this.reveal()).observe(byId('mending'));
  }

  draw(): void {
    const {layout} = this.board;
    render(pictureOf(this.board), this.picture);
    if (this.isFitted && !this.isDragging && layout !== this.fitted) this.fit();
  }

  fit(): void {
    [this.isFitted, this.isSteered] = [true, false];
    const {room} = this;
    if (room.width <= 0 || room.height <= 0) return;
    const {x, y, width, height} = boundsOf(this.fitted = this.board.layout, this.board.slips);
    const largest = this.board.layout.boxes.length === 0 ? 1 : FIT_MAX * Math.max(1, room.width / 1400);
    this.zooming.transform(select(this.sheet), zoomIdentity
      .translate(room.x + room.width / 2, room.y + room.height / 2)
      .scale(Math.min(largest, room.width / width, room.height / height)).translate(-x - width / 2, -y - height / 2));
  }

  /** Fits the picture if a box is out of sight, unless the user has panned or zoomed. */
  reveal(): void {
    const view = zoomTransform(this.sheet);
    const {clientWidth, clientHeight} = this.sheet;
    const {room} = this;
    const isHidden = ({x, y, width, height}: Box) =>
      view.applyX(x - width / 2) < room.x || view.applyY(y - height / 2) < room.y
      || view.applyX(x + width / 2) > clientWidth || view.applyY(y + height / 2) > clientHeight;
    if (!this.isSteered && this.board.layout.boxes.some(isHidden)) this.fit();
  }

  /** Follows the pointer from a button of the palette, and adds a box where it is released. */
  carry(start: PointerEvent, kind: string): void {
    if (start.button !== 0) return;
    const button = start.currentTarget as HTMLElement;
    const ended = new AbortController();
    const [width, height] = [widthFor(kind), ONE_ROW_HEIGHT];
    const pointOf = (event: PointerEvent): Point | undefined =>
      this.sheet.contains(document.elementFromPoint(event.clientX, event.clientY)) ? this.pointOf(event) : undefined;
    const listen = (type: 'pointermove' | 'pointerup' | 'lostpointercapture', act: (event: PointerEvent) => void) =>
      button.addEventListener(type, act, {signal: ended.signal});
    button.setPointerCapture(start.pointerId);
    listen('pointermove', event => {
      const point = pointOf(event);
      this.ghost.setAttribute('d', point ? pathsOf(shapeOf(kind), width, height)[0] : '');
      if (point) this.ghost.setAttribute('transform', `translate(${point.x - width / 2} ${point.y - height / 2})`);
    });
    listen('pointerup', event => {
      const point = pointOf(event);
      this.isCarried = !button.contains(document.elementFromPoint(event.clientX, event.clientY));
      setTimeout(() => this.isCarried = false);
      if (!point) return;
      this.isFitted = false;
      this.board.add(kind, point);
    });
    listen('lostpointercapture', () => {
      ended.abort();
      this.ghost.removeAttribute('d');
    });
  }

  hasCarried(): boolean {
    return this.isCarried;
  }

  zoomBy(factor: number): void {
    [this.isFitted, this.isSteered] = [false, true];
    this.zooming.scaleBy(select(this.sheet), factor);
  }

  /** The element of a box or a note, or else the sheet. */
  elementOf(id: string): SVGElement {
    const name = CSS.escape(id);
    return this.picture.querySelector<SVGElement>(`[data-box="${name}"], [data-note="${name}"]`) ?? this.sheet;
  }

  focus(id: string): void {
    this.elementOf(id).focus({preventScroll: true});
  }

  /** The picture as a file. It needs no style sheet, because many programs read none. */
  exported(title: string): string {
    const copy = this.picture.cloneNode(true) as SVGGElement;
    const originals = this.picture.querySelectorAll('*');
    copy.querySelectorAll('*').forEach((element, index) => {
      ['tabindex', 'role', 'aria-pressed', 'aria-haspopup'].forEach(name => element.removeAttribute(name));
      if (element.matches('g, title')) return;
      const style = getComputedStyle(originals[index]);
      EXPORTED_STYLES.forEach(name => element.setAttribute(name, style.getPropertyValue(name)));
    });
    copy.querySelectorAll('.port, .grip, .halo, .opener').forEach(element => element.remove());
    const {x, y, width, height} = boundsOf(this.board.layout, this.board.slips);
    const {backgroundColor, fontFamily} = getComputedStyle(document.body);
    return new XMLSerializer().serializeToString(
      svg('svg', {'viewBox': `${x} ${y} ${width} ${height}`, width, height, 'font-family': fontFamily},
        svg('title', {}, title), svg('rect', {x, y, width, height, fill: backgroundColor}), copy))
      .replace(/\p{Cc}/gu, ' ');  // XML forbids most control characters
  }

  private boxAt({target}: Event): Box | undefined {
    const id = (target as Element).closest('[data-box]')?.getAttribute('data-box');
    return this.board.layout.boxes.find(box => box.id === id);
  }

  private slipAt({target}: Event): Slip | undefined {
    const id = (target as Element).closest('[data-note]')?.getAttribute('data-note');
    return this.board.slips.find(slip => slip.id === id);
  }

  /** The box or the note of an event, or the whole selection if it belongs to that. */
  private idsAt(event: Event): string[] {
    const {id} = this.boxAt(event) ?? this.slipAt(event) ?? {};
    return id === undefined ? [] : this.board.picked.has(id) ? [...this.board.picked] : [id];
  }

  private pointOf({clientX, clientY}: MouseEvent): Point {
    const {left, top} = this.sheet.getBoundingClientRect();
    const [x, y] = zoomTransform(this.sheet).invert([clientX - left, clientY - top]);
    return {x: Math.round(x), y: Math.round(y)};
  }

  private arrowAt({target}: Event): Arrow | undefined {
    const {arrow, label} = (target as Element).closest<SVGElement>('[data-arrow], [data-label]')?.dataset ?? {};
    return this.board.layout.arrows.find(({from, to}) => `${from.id} ${to.id}` === (arrow ?? label));
  }

  /** The part of the sheet that the palette, the remedies and the legend leave free. */
  private get room(): Place {
    const sheet = this.sheet.getBoundingClientRect();
    const [palette, mending, foot] = ['palette', 'mending', 'foot'].map(id => byId(id).getBoundingClientRect());
    const x = palette.top < sheet.bottom ? palette.width : 0;  // on a phone, it is below
    const y = mending.height > 0 ? Math.max(0, mending.bottom - sheet.top) : 0;
    return {x, y, width: sheet.width - x, height: Math.min(sheet.bottom, foot.top) - sheet.top - y};
  }

  private click(event: MouseEvent): void {
    const {board} = this;
    const target = event.target as Element;
    const [box, arrow, server] = [this.boxAt(event), this.arrowAt(event), target.closest('[data-address]')];
    const {id} = box ?? this.slipAt(event) ?? {};
    if (id !== undefined) this.focus(id);
    if (id !== undefined && event.shiftKey) this.togglePick(id);
    else if (id !== undefined && !box) board.pick([id]);
    else if (arrow) offerMeanings(board, arrow, target);
    else if (box && target.closest('.opener')) board.toggle(box);
    else if (server && mayBreak(board)) offerFaults(board, server.getAttribute('data-address')!, server);
    else if (box || target === this.sheet) board.choose(box);
  }

  private togglePick(id: string): void {
    const {picked, selected} = this.board;
    const ids = picked.size === 0 && selected ? [selected] : [...picked];
    this.board.pick(ids.includes(id) ? ids.filter(one => one !== id) : [...ids, id]);
  }

  private doubleClick(event: MouseEvent): void {
    const slip = this.slipAt(event);
    if (slip) this.write(slip.note, slip);
    else if (event.target === this.sheet) this.write(this.pointOf(event));
  }

  /** Lets the user write a new note at a point, or change that of `slip`. An empty note is removed. */
  private write({x, y}: Point, slip?: Slip): void {
    const {board, board: {desk: {work}}} = this;
    const [left, top] = zoomTransform(this.sheet).apply([x, y]);
    const index = slip ? board.slips.findIndex(({id}) => id === slip.id) : work.notes?.length ?? 0;
    const old = slip?.note.text ?? '';
    this.isFitted = false;
    askForNote({x: left, y: top}, old, (text, hasLeft) => {
      if (text !== old && work === board.desk.work) {
        board.setNotes((work.notes ?? []).toSpliced(index, 1, ...text ? [{x, y, ...work.notes?.[index], text}] : []));
      }
      if (!hasLeft) this.focus(text ? board.slips[index]?.id ?? '' : '');
    });
  }

  private scroll(event: WheelEvent): void {
    if (event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    const {k: scale} = zoomTransform(this.sheet);
    const [x, y] = event.shiftKey && event.deltaX === 0 ? [event.deltaY, 0] : [event.deltaX, event.deltaY];
    [this.isFitted, this.isSteered] = [false, true];
    this.zooming.translateBy(select(this.sheet), -x / scale, -y / scale);
  }

  /** Selects all that the rectangle between two points touches. */
  private enclose(from: Point, to: Point): void {
    const area = {x: (from.x + to.x) / 2, y: (from.y + to.y) / 2,
      width: Math.abs(to.x - from.x), height: Math.abs(to.y - from.y)};
    const {layout, slips} = this.board;
    this.frame.setAttribute('d', `M${from.x} ${from.y}H${to.x}V${to.y}H${from.x}Z`);
    this.board.pick([...layout.boxes, ...slips].filter(one => overlaps(one, area)).map(({id}) => id));
  }

  private pull({subject, x, y}: Dragging): void {
    this.isDragging ||= Math.hypot(x - subject.x, y - subject.y) > CLICK_PIXELS;
    if (!this.isDragging) return;
    if (!subject.port && !subject.last) this.board.notePlaces();
    const last = subject.last ?? subject;
    this.isFitted = false;
    if (subject.port) this.band.setAttribute('d', `M${subject.x} ${subject.y}L${x} ${y}`);
    else this.board.shift(subject.ids, {x: x - last.x, y: y - last.y});
    subject.last = {x, y};
  }

  private drop({subject: {port}, x, y}: Dragging): void {
    if (!this.isDragging) return;
    this.isDragging = false;
    this.band.removeAttribute('d');
    if (!port) return this.board.desk.save();
    const target = this.board.layout.boxes
      .find(box => box.id !== port.id && overlaps(box, {x, y, width: 20, height: 20}));
    if (target) join(this.board, port.parts[0], target.parts, this.elementOf(target.id));
  }

  private press(event: KeyboardEvent): void {
    const {board} = this;
    const [box, slip, arrow] = [this.boxAt(event), this.slipAt(event), this.arrowAt(event)];
    const ids = board.picked.size > 0 ? [...board.picked] : this.idsAt(event);
    const isChoice = ['Enter', ' '].includes(event.key);
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (arrow && isChoice) {
      offerMeanings(board, arrow, event.target as Element);
    } else if (slip && isChoice) {
      this.write(slip.note, slip);
    } else if (box && isChoice) {
      board.choose(box);
      if (!box.isGroup) byId('inspector').focus();
    } else if (box && event.key === 'o') {
      board.toggle(box);
      this.focus(box.id);
    } else if (box && event.key === 'n') {
      this.write({x: box.x - box.width / 2, y: box.y + box.height / 2 + 32});
    } else if (ids.length === 0) {
      return;
    } else if (event.key === 'Escape') {
      board.pick([]);
    } else if (['Delete', 'Backspace'].includes(event.key)) {
      board.remove(ids);
    } else if (event.key in STEPS) {
      this.isFitted = false;
      if (!event.repeat) board.notePlaces();
      board.shift(ids, STEPS[event.key]);
      board.desk.save();
    } else {
      return;
    }
    event.preventDefault();
  }
}
