// The sheet with the picture: d3 pans and zooms it, moves its boxes, and pulls new arrows. New boxes are dropped on it.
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
import {boundsOf} from './layout.ts';
import type {Arrow, Box, Layout} from './layout.ts';
import {pictureOf} from './picture.ts';

const FIT_MAX = 1.3;
const CLICK_PIXELS = 4;
const STEPS: Record<string, Point> = {
  ArrowLeft: {x: -16, y: 0}, ArrowRight: {x: 16, y: 0}, ArrowUp: {x: 0, y: -16}, ArrowDown: {x: 0, y: 16}};
const EXPORTED_STYLES = ['fill', 'fill-opacity', 'stroke', 'stroke-width', 'stroke-dasharray', 'stroke-linejoin',
  'stroke-linecap', 'opacity', 'paint-order', 'font-size', 'font-weight', 'text-anchor'];

type Grip = Point & {box: Box, isPort: boolean, last?: Point};
type Dragging = D3DragEvent<SVGGElement, unknown, Grip>;

export class Canvas {
  private readonly picture = svg('g');
  private readonly band = svg('path', {class: 'band'});
  private readonly ghost = svg('path', {class: 'band'});
  private readonly view = svg('g', {}, this.picture, this.band, this.ghost);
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
    select(this.sheet).call(this.zooming).on('dblclick.zoom', null);
    select(this.picture).call(drag<SVGGElement, unknown, Grip | undefined>().clickDistance(CLICK_PIXELS)
      .filter((event: MouseEvent) => !event.button && Boolean(this.boxAt(event)))
      .subject(({x, y, sourceEvent}: Dragging) =>
        ({x, y, box: this.boxAt(sourceEvent)!, isPort: Boolean(sourceEvent.target.closest('.port'))}))
      .on('drag', (event: Dragging) => this.pull(event)).on('end', (event: Dragging) => this.drop(event)));
    this.sheet.addEventListener('click', event => this.click(event));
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
    const {x, y, width, height} = boundsOf(this.fitted = this.board.layout);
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
    const pointOf = ({clientX, clientY}: PointerEvent): Point | undefined => {
      if (!this.sheet.contains(document.elementFromPoint(clientX, clientY))) return undefined;
      const {left, top} = this.sheet.getBoundingClientRect();
      const [x, y] = zoomTransform(this.sheet).invert([clientX - left, clientY - top]);
      return {x: Math.round(x), y: Math.round(y)};
    };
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

  /** The element of a box, or else the sheet. */
  elementOf(id: string): SVGElement {
    return this.picture.querySelector<SVGElement>(`[data-box="${CSS.escape(id)}"]`) ?? this.sheet;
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
    const {x, y, width, height} = boundsOf(this.board.layout);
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
    if (box) this.focus(box.id);
    if (arrow) offerMeanings(board, arrow, target);
    else if (box && target.closest('.opener')) board.toggle(box);
    else if (server && mayBreak(board)) offerFaults(board, server.getAttribute('data-address')!, server);
    else if (box || target === this.sheet) board.choose(box);
  }

  private pull({subject, x, y}: Dragging): void {
    this.isDragging ||= Math.hypot(x - subject.x, y - subject.y) > CLICK_PIXELS;
    if (!this.isDragging) return;
    if (!subject.isPort && !subject.last) this.board.notePlaces();
    const last = subject.last ?? subject;
    this.isFitted = false;
    if (subject.isPort) this.band.setAttribute('d', `M${subject.x} ${subject.y}L${x} ${y}`);
    else this.board.shift(subject.box, {x: x - last.x, y: y - last.y});
    subject.last = {x, y};
  }

  private drop({subject, x, y}: Dragging): void {
    if (!this.isDragging) return;
    this.isDragging = false;
    this.band.removeAttribute('d');
    if (!subject.isPort) return this.board.desk.save();
    const target = this.board.layout.boxes.find(box => box.id !== subject.box.id
      && Math.abs(box.x - x) < box.width / 2 + 10 && Math.abs(box.y - y) < box.height / 2 + 10);
    if (target) join(this.board, subject.box.parts[0], target.parts, this.elementOf(target.id));
  }

  private press(event: KeyboardEvent): void {
    const [box, arrow] = [this.boxAt(event), this.arrowAt(event)];
    const isChoice = ['Enter', ' '].includes(event.key);
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (arrow && isChoice) {
      offerMeanings(this.board, arrow, event.target as Element);
    } else if (!box) {
      return;
    } else if (event.key === 'o') {
      this.board.toggle(box);
      this.focus(box.id);
    } else if (isChoice) {
      this.board.choose(box);
      if (!box.isGroup) byId('inspector').focus();
    } else if (['Delete', 'Backspace'].includes(event.key) && !box.isGroup) {
      this.board.remove(box.parts[0]);
    } else if (event.key in STEPS) {
      this.isFitted = false;
      if (!event.repeat) this.board.notePlaces();
      this.board.shift(box, STEPS[event.key]);
      this.board.desk.save();
    } else {
      return;
    }
    event.preventDefault();
  }
}
