// Places the boxes and arrows of a design with dagre. The file has no positions, so a text always gives one picture.
import dagre from '@dagrejs/dagre';
import {OVERHANG, marginsOf, shapeOf} from '../report/shapes.ts';
import type {Shape} from '../report/shapes.ts';
import {USERS} from './design.ts';
import type {Design, Link, Part} from './design.ts';

export interface Point {
  x: number;
  y: number;
}

/** A part, or a folded group of parts. The point is its centre. */
export interface Box extends Point {
  id: string;
  parts: Part[];
  isGroup: boolean;
  shape: Shape;
  width: number;
  height: number;
}

/** All links between two boxes. The point is that of its label. */
export interface Arrow extends Point {
  from: Box;
  to: Box;
  links: Link[];
  bends: Point[];
}

export interface Layout {
  boxes: Box[];
  arrows: Arrow[];
}

export const TITLE_LETTERS = 20;

function boxesOf(design: Design, folded: Set<string>): Box[] {
  const boxes = new Map<string, Box>();
  for (const part of design.parts) {
    const isGroup = folded.has(part.group!);
    const id = isGroup ? part.group! : part.id;
    const letters = Math.min((part.holder && !isGroup ? part.name : id).length, TITLE_LETTERS);
    const isSmall = !isGroup && (part.path.length === 0 || ['people', 'note'].includes(shapeOf(part.kind)));
    const box = boxes.get(id) ?? {id, parts: [], isGroup, shape: shapeOf(part.kind), x: 0, y: 0,
      width: part.id === USERS ? 72 : Math.max(isSmall ? 104 : 152, 26 + 9.3 * letters),
      height: part.id === USERS ? 38 : isSmall || (part.holder && !isGroup) ? 54 : 84};
    box.parts.push(part);
    boxes.set(id, box);
  }
  return [...boxes.values()];
}

export function layOut(design: Design, folded: Set<string>): Layout {
  const boxes = boxesOf(design, folded);
  const numbers = new Map(boxes.flatMap((box, index) => box.parts.map(part => [part, index])));
  const graph = new dagre.graphlib.Graph();
  graph.setGraph({rankdir: 'LR', nodesep: 14, ranksep: 22, edgesep: 8});
  boxes.forEach(({width, height, shape}, index) =>
    graph.setNode(String(index), {width: width + 2 * marginsOf(shape).x, height: height + 2 * OVERHANG}));
  const arrows = new Map<string, Arrow>();
  for (const link of design.links) {
    const [from, to] = [numbers.get(link.from)!, link.to && numbers.get(link.to)];
    if (to === undefined || from === to) continue;
    const arrow = arrows.get(`${from} ${to}`) ?? {from: boxes[from], to: boxes[to], links: [], bends: [], x: 0, y: 0};
    arrow.links.push(link);
    arrows.set(`${from} ${to}`, arrow);
    // An arrow back to the users must not pull them to the right.
    const isBack = boxes[to].parts.some(part => part.keys.calls ?? part.keys.requests);
    const [one, other] = (isBack ? [to, from] : [from, to]).map(String);
    graph.setEdge(one, other, {width: link.path.includes('on') ? 60 : 42, height: 30, labelpos: 'c'});
  }
  dagre.layout(graph);
  boxes.forEach((box, index) => ({x: box.x, y: box.y} = graph.node(String(index)) as Point));
  for (const [ends, arrow] of arrows) {
    const [from, to] = ends.split(' ');
    const {x, y, points} = (graph.edge(from, to) ?? graph.edge(to, from)) as Point & {points: Point[]};
    const bends = points.slice(1, -1);
    Object.assign(arrow, {x, y, bends: graph.hasEdge(from, to) ? bends : bends.reverse()});
  }
  return upright({boxes, arrows: [...arrows.values()]});
}

/** Mirrors the picture if most later calls of a box are above its earlier ones. */
function upright(layout: Layout): Layout {
  const {boxes, arrows} = layout;
  const descent = arrows.slice(1).reduce((sum, arrow, index) =>
    sum + (arrow.from === arrows[index].from ? Math.sign(arrow.y - arrows[index].y) : 0), 0);
  if (descent < 0) new Set([...boxes, ...arrows, ...arrows.flatMap(({bends}) => bends)]).forEach(one => one.y *= -1);
  return layout;
}

/** The layout with the boxes that the user has moved. Their arrows take the direct way. */
export function shifted(layout: Layout, shifts: Record<string, Point>): Layout {
  const moved = new Map(layout.boxes.map(box => [box,
    Object.hasOwn(shifts, box.id) ? {...box, x: box.x + shifts[box.id].x, y: box.y + shifts[box.id].y} : box]));
  return {boxes: [...moved.values()], arrows: layout.arrows.map(arrow => {
    const [from, to] = [moved.get(arrow.from)!, moved.get(arrow.to)!];
    return from === arrow.from && to === arrow.to ? arrow
      : {...arrow, from, to, bends: [], x: (from.x + to.x) / 2, y: (from.y + to.y) / 2};
  })};
}

export function boundsOf({boxes, arrows}: Layout): Point & {width: number, height: number} {
  const points = [...arrows.flatMap(arrow => arrow.bends), ...boxes.flatMap(({x, y, width, height}) =>
    [-1, 1].map(side => ({x: x + side * width / 2, y: y + side * height / 2})))];
  const [xs, ys] = points.length > 0 ? [points.map(({x}) => x), points.map(({y}) => y)] : [[0], [0]];
  const [x, y] = [Math.min(...xs) - 22, Math.min(...ys) - 28];
  return {x, y, width: Math.max(...xs) + 22 - x, height: Math.max(...ys) + 28 - y};
}

/** The line of an arrow, and its head. */
export function pathsOfArrow({from, to, bends}: Arrow): [line: string, head: string] {
  const port = (box: Box, toward: Point, distance: number) => {
    const side = Math.sign(toward.x - box.x) || 1;
    const reach = box.height / (marginsOf(box.shape).x > 0 ? 8 : 3.5);
    return {x: box.x + side * (box.width / 2 + marginsOf(box.shape).x + distance), side,
      y: box.y + Math.max(-reach, Math.min(reach, (toward.y - box.y) / 4))};
  };
  const end = port(to, bends.at(-1) ?? from, 9);
  const line = [port(from, bends[0] ?? to, 0), ...bends, end].map(({x, y}, index, points) => {
    const last = points[index - 1];
    return last ? `C${(last.x + x) / 2} ${last.y} ${(last.x + x) / 2} ${y} ${x} ${y}` : `M${x} ${y}`;
  });
  return [line.join(''), `M${end.x + end.side} ${end.y - 5}v10l${-10 * end.side}-5Z`];
}
