// Where the boxes and arrows of a design stand. dagre places them until the user draws; then each box keeps its place.
// The scenario has no positions, so they change no result.
import {ONE_ROW_HEIGHT} from '../report/cells.ts';
import {outerOf, widthFor} from '../report/diagram.ts';
import type {Shaped} from '../report/diagram.ts';
import {layOut} from '../report/layout.ts';
import type {Place, Point, Route, Size} from '../report/layout.ts';
import {shapeOf} from '../report/shapes.ts';
import type {Shape} from '../report/shapes.ts';
import type {Places} from '../workplace/shelf.ts';
import {USERS} from './design.ts';
import type {Design, Link, Part} from './design.ts';

/** A part, or a folded group of parts. */
export interface Box extends Shaped {
  id: string;
  title: string;
  parts: Part[];
  isGroup: boolean;
  /** Only an opened box has it. */
  closed?: Size;
}

/** All links between two boxes. */
export interface Arrow extends Route {
  from: Box;
  to: Box;
  links: Link[];
  isAcross: boolean;
}

export interface Layout {
  boxes: Box[];
  arrows: Arrow[];
  isAcross: boolean;
}

/** In the order of a request. All other shapes come last. */
const RANKS: Shape[] = ['people', 'hexagon', 'stack'];
const LOW_HEIGHT = 56;
const CLEARANCE = 30;
const LABEL = {width: 76, height: 44};

function boxesOf(design: Design, folded: Set<string>): Box[] {
  const boxes = new Map<string, Box>();
  for (const part of design.parts) {
    const isGroup = folded.has(part.group!);
    const id = isGroup ? part.group! : part.id;
    const title = part.id === USERS || (part.holder && !isGroup) ? part.name : id;
    const shape = shapeOf(part.kind);
    const isLow = !isGroup && (part.path.length === 0 || part.holder || ['people', 'note'].includes(shape));
    const box = boxes.get(id) ?? {id, title, parts: [], isGroup, shape, x: 0, y: 0,
      width: part.id === USERS ? 84 : widthFor(title) - (isLow ? 24 : 0),
      height: part.id === USERS ? 38 : isLow ? LOW_HEIGHT : ONE_ROW_HEIGHT};
    box.parts.push(part);
    boxes.set(id, box);
  }
  return [...boxes.values()];
}

/** `sizeOf` gives the size of an opened box. */
export function arranged(
  design: Design, folded: Set<string>, isAcross: boolean, sizeOf: (box: Box) => Size | undefined): Layout {
  const boxes = boxesOf(design, folded).map((box): Box => {
    const size = sizeOf(box);
    return size ? {...box, ...size, closed: {width: box.width, height: box.height}} : box;
  });
  const numbers = new Map(boxes.flatMap((box, index) => box.parts.map(part => [part, index])));
  const joined = new Map<string, {from: number, to: number, links: Link[]}>();
  for (const link of design.links) {
    const [from, to] = [numbers.get(link.from)!, link.to && numbers.get(link.to)];
    if (to === undefined || from === to) continue;
    joined.set(`${from} ${to}`, {from, to, links: [...joined.get(`${from} ${to}`)?.links ?? [], link]});
  }
  const edges = [...joined.values()].map(edge => ({...edge,
    isBack: boxes[edge.to].parts.some(part => part.keys.calls ?? part.keys.requests),
    label: {width: edge.links.some(link => link.path.includes('on')) ? 76 : 52, height: 30}}));
  // A box may have a line above it, and one below it.
  const nodes = boxes.map(box => ({width: outerOf(box).width, height: box.height + 24}));
  const {places, routes} = layOut({nodes, edges}, isAcross, 22);
  boxes.forEach((box, index) => ({x: box.x, y: box.y} = places[index]));
  return upright({boxes, isAcross, arrows: edges.map(({from, to, links}, index) =>
    ({...routes[index], from: boxes[from], to: boxes[to], links, isAcross}))});
}

/** Mirrors the picture if most later calls of a box stand before its earlier ones. */
function upright(layout: Layout): Layout {
  const {boxes, arrows} = layout;
  const axis = layout.isAcross ? 'y' : 'x';
  const descent = arrows.slice(1).reduce((sum, arrow, index) =>
    sum + (arrow.from === arrows[index].from ? Math.sign(arrow[axis] - arrows[index][axis]) : 0), 0);
  if (descent < 0) [...boxes, ...arrows, ...arrows.flatMap(({bends}) => bends)].forEach(one => one[axis] *= -1);
  return layout;
}

/** The space between two boxes; negative in a direction in which they overlap. */
const gapsOf = (one: Place, other: Place): Point => ({x: Math.abs(one.x - other.x) - (one.width + other.width) / 2,
  y: Math.abs(one.y - other.y) - (one.height + other.height) / 2});

export function overlaps(one: Place, other: Place): boolean {
  const {x, y} = gapsOf(one, other);
  return Math.max(x, y) < 0;
}

/** A free point for a new box, in the rank of its shape. */
function freePoint(box: Box, others: Box[], isAcross: boolean): Point {
  const rankOf = ({shape}: Box) => RANKS.includes(shape) ? RANKS.indexOf(shape) : RANKS.length;
  const distanceOf = (other: Box) => Math.abs(rankOf(box) - rankOf(other));
  const [near = box] = others.toSorted((one, other) => distanceOf(one) - distanceOf(other));
  const ranks = rankOf(box) - rankOf(near);
  for (let step = 0; ; ++step) {
    const aside = Math.ceil(step / 2) * (step % 2 ? 1 : -1);
    const point = isAcross ? {x: near.x + 290 * ranks, y: near.y + 140 * aside}
      : {x: near.x + 220 * aside, y: near.y + 170 * ranks};
    const gaps = others.map(other => gapsOf({...box, ...point}, other));
    if (gaps.every(({x, y}) => Math.max(x, y) > CLEARANCE)) return point;
  }
}

export const placesOf = ({boxes}: Layout): Places => Object.fromEntries(boxes.map(({id, x, y}) => [id, {x, y}]));

/** The places of saved work that has only the distances of its moved boxes. */
export function shifted({boxes}: Layout, shifts: Places): Places {
  return Object.fromEntries(boxes.map(({id, x, y}) =>
    [id, Object.hasOwn(shifts, id) ? {x: x + shifts[id].x, y: y + shifts[id].y} : {x, y}]));
}

/** The direct way between two boxes, or one around the boxes that stand in it. */
function routeBetween(from: Box, to: Box, boxes: Box[]): Route & {isAcross: boolean} {
  const gaps = gapsOf(from, to);
  const isAcross = gaps.x > Math.min(gaps.y, 2 * CLEARANCE);
  const [along, aside, length, breadth] = isAcross ? ['x', 'y', 'width', 'height'] as const
    : ['y', 'x', 'height', 'width'] as const;
  const pointAt = (ahead: number, beside: number) => isAcross ? {x: ahead, y: beside} : {x: beside, y: ahead};
  const direction = Math.sign(to[along] - from[along]);
  const [start, end] = [from[along] + direction * from[length] / 2, to[along] - direction * to[length] / 2];
  const missOf = (box: Box) =>
    from[aside] + (to[aside] - from[aside]) * (box[along] - start) / (end - start) - box[aside];
  const between = boxes.filter(box => (box[along] - start) * direction > 0 && (end - box[along]) * direction > 0);
  const first = between.find(box => Math.abs(missOf(box)) < box[breadth] / 2);
  if (!first) return {isAcross, bends: [], ...pointAt((start + end) / 2, (from[aside] + to[aside]) / 2)};
  const side = Math.sign(missOf(first)) || 1;
  const obstacles = new Set(between.filter(box => Math.abs(missOf(box)) < box[breadth] / 2));
  let lane = first[aside];
  for (const obstacle of obstacles) {
    lane = side * Math.max(side * lane, side * obstacle[aside] + obstacle[breadth] / 2 + CLEARANCE);
    between.forEach(box => Math.abs(lane - box[aside]) < box[breadth] / 2 && obstacles.add(box));
  }
  const edges = [...obstacles].flatMap(box => [-1, 1].map(sign => box[along] + sign * box[length] / 2))
    .sort((one, other) => (one - other) * direction);
  return {isAcross, ...pointAt((edges[0] + edges.at(-1)!) / 2, lane),
    bends: [edges[0], edges.at(-1)!].map(edge => pointAt(edge, lane))};
}

/** Moves all boxes on each side of an opened one away, until there is room for it and for the labels of its arrows. */
function makeRoom(opened: Box, boxes: Box[]): void {
  const others = boxes.filter(box => box !== opened);
  const isBeside = (box: Box) => gapsOf({...opened, ...opened.closed}, {...box, ...box.closed}).x > 0;
  for (const [axis, across, wanted] of [['x', 'y', LABEL.width], ['y', 'x', LABEL.height]] as const) {
    for (const sign of [-1, 1]) {
      const side = others.filter(box =>
        (Math.sign(box[axis] - opened[axis]) || 1) === sign && (axis === 'y' || isBeside(box)));
      const gaps = side.map(box => gapsOf(opened, box)).filter(gap => gap[across] < CLEARANCE);
      const lack = Math.max(0, ...gaps.map(gap => wanted - gap[axis]));
      side.forEach(box => box[axis] += sign * lack);
    }
  }
}

/** Moves each label that would cover another one or a box to the nearest free point, along its arrow if possible. */
function withFreeLabels(arrows: Arrow[], boxes: Box[]): Arrow[] {
  const taken: Place[] = boxes.map(box => ({...box, width: box.width - CLEARANCE}));  // most labels are narrower
  const isFree = (point: Point) =>
    taken.map(other => gapsOf({...point, ...LABEL}, other)).every(({x, y}) => Math.max(x, y) >= 0);
  return arrows.map(arrow => {
    const {x, y, from, to} = arrow;
    const point = [
      ...[0, 0.1, -0.1, 0.2, -0.2].map(share => ({x: x + share * (to.x - from.x), y: y + share * (to.y - from.y)})),
      ...[0.5, -0.5, 1, -1, 1.6, -1.6].map(share => ({x, y: y + share * LABEL.height}))].find(isFree) ?? {x, y};
    taken.push({...point, ...LABEL});
    return {...arrow, ...point};
  });
}

/** The layout with the places of the user. */
export function placed(layout: Layout, places: Places): Layout {
  const moved = new Map(layout.boxes.filter(({id}) => Object.hasOwn(places, id))
    .map(box => [box, {...box, ...places[box.id]}]));
  for (const box of layout.boxes.filter(one => !moved.has(one))) {
    moved.set(box, {...box, ...freePoint(box, [...moved.values()], layout.isAcross)});
  }
  const hasStayed = (box: Box) => moved.get(box)!.x === box.x && moved.get(box)!.y === box.y;
  const boxes = layout.boxes.map(box => moved.get(box)!);
  boxes.filter(box => box.closed).forEach(box => makeRoom(box, boxes));
  const arrows = layout.arrows.map(arrow => {
    const [from, to] = [moved.get(arrow.from)!, moved.get(arrow.to)!];
    return {...arrow, from, to, ...hasStayed(arrow.from) && hasStayed(arrow.to) ? {} : routeBetween(from, to, boxes)};
  });
  return {...layout, boxes, arrows: withFreeLabels(arrows, boxes)};
}

/** In the result, the point is the upper left corner. */
export function boundsOf({boxes, arrows}: Layout, notes: Place[]): Place {
  const points = [...arrows.flatMap(arrow => arrow.bends), ...[...boxes, ...notes].flatMap(({x, y, width, height}) =>
    [-1, 1].map(side => ({x: x + side * width / 2, y: y + side * height / 2})))];
  const [xs, ys] = points.length > 0 ? [points.map(({x}) => x), points.map(({y}) => y)] : [[0], [0]];
  const [x, y] = [Math.min(...xs) - 26, Math.min(...ys) - 32];
  return {x, y, width: Math.max(...xs) + 26 - x, height: Math.max(...ys) + 28 - y};
}
