// The sheet with the picture: d3 pans and zooms it, moves its boxes, and pulls new arrows.
import {drag} from 'd3-drag';
import type {D3DragEvent} from 'd3-drag';
import {select} from 'd3-selection';
import {zoom, zoomIdentity} from 'd3-zoom';
import type {D3ZoomEvent} from 'd3-zoom';
import {render} from 'preact';
import {svg} from '../report/dom.ts';
import {byId} from '../workplace/text.ts';
import type {Board} from './board.ts';
import {boundsOf} from './layout.ts';
import type {Box, Point} from './layout.ts';
import {pictureOf} from './picture.ts';

const FIT_MAX = 1.3;
const CLICK_PIXELS = 4;
const STEPS: Record<string, Point> = {
  ArrowLeft: {x: -16, y: 0}, ArrowRight: {x: 16, y: 0}, ArrowUp: {x: 0, y: -16}, ArrowDown: {x: 0, y: 16}};
const EXPORTED_STYLES = ['fill', 'fill-opacity', 'stroke', 'stroke-width', 'stroke-dasharray', 'stroke-linejoin',
  'paint-order', 'font-size', 'font-weight'];

type Grip = Point & {box: Box, isPort: boolean, last?: Point};
type Dragging = D3DragEvent<SVGGElement, unknown, Grip>;

export class Canvas {
  private readonly picture = svg('g');
  private readonly band = svg('path', {class: 'band'});
  private readonly view = svg('g', {}, this.picture, this.band);
  private readonly sheet = svg('svg', {'role': 'group', 'aria-label': 'Boxes and arrows', 'tabindex': -1}, this.view);
  private readonly zooming = zoom<SVGSVGElement, unknown>().scaleExtent([0.1, 3]).clickDistance(CLICK_PIXELS);
  /** The picture fills the sheet until the user pans or zooms. */
  private isFitted = true;
  private isDragging = false;

  constructor(private readonly board: Board) {
    byId('canvas').prepend(this.sheet);
    this.zooming.extent(() => [[0, 0], [this.sheet.clientWidth, this.sheet.clientHeight]]);
    this.zooming.on('zoom', ({transform, sourceEvent}: D3ZoomEvent<SVGSVGElement, unknown>) => {
      this.view.setAttribute('transform', String(transform));
      if (sourceEvent) this.isFitted = false;
    });
    select(this.sheet).call(this.zooming).on('dblclick.zoom', null);
    select(this.picture).call(drag<SVGGElement, unknown, Grip | undefined>().clickDistance(CLICK_PIXELS)
      .filter((event: MouseEvent) => !event.button && Boolean(this.boxAt(event)))
      .subject(({x, y, sourceEvent}: Dragging) =>
        ({x, y, box: this.boxAt(sourceEvent)!, isPort: Boolean(sourceEvent.target.closest('.port'))}))
      .on('drag', (event: Dragging) => this.pull(event)).on('end', (event: Dragging) => this.drop(event)));
    this.sheet.addEventListener('click', event => {
      const box = this.boxAt(event);
      if (box) this.focus(box.id);
      if (box || event.target === this.sheet) board.choose(box);
    });
    this.sheet.addEventListener('keydown', event => this.press(event));
    new ResizeObserver(() => this.isFitted && this.fit()).observe(byId('canvas'));
  }

  draw(): void {
    render(pictureOf(this.board), this.picture);
    if (this.isFitted && !this.isDragging) this.fit();
  }

  fit(): void {
    this.isFitted = true;
    const {clientWidth, clientHeight} = this.sheet;
    if (clientWidth === 0 || clientHeight === 0) return;
    const {x, y, width, height} = boundsOf(this.board.layout);
    const scale = Math.min(FIT_MAX * Math.max(1, clientWidth / 900), clientWidth / width, clientHeight / height);
    this.zooming.transform(select(this.sheet), zoomIdentity.translate(clientWidth / 2, clientHeight / 2).scale(scale)
      .translate(-x - width / 2, -y - height / 2));
  }

  zoomBy(factor: number): void {
    this.isFitted = false;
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
      ['tabindex', 'role', 'aria-pressed'].forEach(name => element.removeAttribute(name));
      if (element.matches('g, title')) return;
      const style = getComputedStyle(originals[index]);
      EXPORTED_STYLES.forEach(name => element.setAttribute(name, style.getPropertyValue(name)));
    });
    copy.querySelectorAll('.port, .grip, .halo').forEach(element => element.remove());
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

  private pull({subject, x, y}: Dragging): void {
    this.isDragging ||= Math.hypot(x - subject.x, y - subject.y) > CLICK_PIXELS;
    if (!this.isDragging) return;
    const last = subject.last ?? subject;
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
    if (target) this.board.join(subject.box.parts[0], target.parts, this.elementOf(target.id));
  }

  private press(event: KeyboardEvent): void {
    const box = this.boxAt(event);
    if (!box || event.ctrlKey || event.metaKey || event.altKey) return;
    if (['Enter', ' '].includes(event.key)) {
      this.board.choose(box);
      if (!box.isGroup) byId('inspector').focus();
    } else if (['Delete', 'Backspace'].includes(event.key) && !box.isGroup) {
      this.board.remove(box.parts[0]);
    } else if (event.key in STEPS) {
      this.board.shift(box, STEPS[event.key]);
      this.board.desk.save();
    } else {
      return;
    }
    event.preventDefault();
  }
}
