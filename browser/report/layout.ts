// Places boxes and the arrows between them with dagre.
import dagre from '@dagrejs/dagre';

export interface Point {
  x: number;
  y: number;
}

export interface Size {
  width: number;
  height: number;
}

/** The point is the centre. */
export type Place = Point & Size;

/** The point is that of the label. */
export type Route = Point & {bends: Point[]};

export interface Graph {
  /** Boxes with the same `frame` stand together. */
  nodes: (Size & {frame?: string})[];
  /** An edge that leads back, such as a delivery to the users, does not pull its target behind its source. */
  edges: {from: number; to: number; isBack: boolean; label: Size}[];
  /** The sizes include all that stands above a box, so small gaps are enough. */
  isTight?: boolean;
}

export interface Layout extends Size {
  isAcross: boolean;
  places: Place[];
  routes: Route[];
  frames: [name: string, place: Place][];
}

function withFrames({nodes, edges, isTight}: Graph, isAcross: boolean, gap: number, frames: string[]): Layout {
  const graph = new dagre.graphlib.Graph({multigraph: true, compound: frames.length > 0});
  graph.setGraph({rankdir: isAcross ? 'LR' : 'TB', nodesep: isAcross && !isTight ? 26 : 14, edgesep: 14,
    ranksep: gap, marginx: 4, marginy: isTight ? 12 : 22});
  frames.forEach((_, index) => graph.setNode(`frame ${index}`, {}));
  nodes.forEach(({width, height, frame = ''}, index) => {
    graph.setNode(`box ${index}`, {width, height});
    if (frames.includes(frame)) graph.setParent(`box ${index}`, `frame ${frames.indexOf(frame)}`);
  });
  const keys = edges.map(({from, to, isBack}) =>
    (isBack ? {v: `box ${to}`, w: `box ${from}`, name: 'back'} : {v: `box ${from}`, w: `box ${to}`}));
  keys.forEach((key, index) => graph.setEdge(key, {...edges[index].label, labelpos: 'c'}));
  dagre.layout(graph);
  const {width = 0, height = 0} = graph.graph();
  return {isAcross, width, height,
    places: nodes.map((_, index) => graph.node(`box ${index}`) as Place),
    frames: frames.map((name, index) => [name, graph.node(`frame ${index}`) as Place]),
    routes: keys.map((key, index) => {
      const {x, y, points} = graph.edge(key) as Point & {points: Point[]};
      return {x, y, bends: edges[index].isBack ? points.slice(1, -1).reverse() : points.slice(1, -1)};
    })};
}

/** Requests flow from left to right if `isAcross`, else downwards. `gap` lies between two ranks. */
export function layOut(graph: Graph, isAcross: boolean, gap: number): Layout {
  try {
    return withFrames(graph, isAcross, gap, [...new Set(graph.nodes.flatMap(({frame}) => frame || []))]);
  } catch {
    return withFrames(graph, isAcross, gap, []);  // dagre fails on some graphs with clusters
  }
}
