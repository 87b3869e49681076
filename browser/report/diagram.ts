// The diagram of the replay: regions, components and the calls between them. dagre places them.
import dagre from '@dagrejs/dagre';
import {Box} from './box';
import type {Call, ReplayData} from './data';
import {html, setAttribute, setText, svg} from './dom';
import {callsBack, foldableRegions, folded, foldedAtFirst} from './folding';
import type {Moment} from './moment';
import {RegionBox} from './region_box';
import {shortened, withUnit} from './units';

interface Point {
  x: number;
  y: number;
}

type Place = Point & {width: number; height: number};

interface Layout {
  isAcross: boolean;
  width: number;
  height: number;
  boxes: Place[];
  regions: [string, Place][];
  calls: (Point & {points: Point[]})[];
}

/** Text becomes hard to read below this scale, so a larger diagram scrolls. */
const SCALE_MIN = 0.8;

const rateText = (rate: number) => withUnit(Number(rate.toPrecision(2)), '1/s');

/** A curve through the points that passes each one in the direction of the layout. */
function curveThrough(points: Point[], isAcross: boolean): string {
  return points.map(({x, y}, index) => {
    const from = points[index - 1];
    if (!from) return `M${x} ${y}`;
    const [midX, midY] = [(from.x + x) / 2, (from.y + y) / 2];
    return isAcross ? `C${midX} ${from.y} ${midX} ${y} ${x} ${y}` : `C${from.x} ${midY} ${x} ${midY} ${x} ${y}`;
  }).join('');
}

/** The point at the side of a box that faces `toward`. Calls to different places get different points. */
function portOf(box: Place, toward: Point, isAcross: boolean, distance: number): Point {
  const near = (offset: number, size: number) => Math.max(14 - size / 2, Math.min(size / 2 - 14, offset * 0.3));
  const [dx, dy] = [toward.x - box.x, toward.y - box.y];
  return isAcross ? {x: box.x + Math.sign(dx) * (box.width / 2 + distance), y: box.y + near(dy, box.height)}
    : {x: box.x + near(dx, box.width), y: box.y + Math.sign(dy) * (box.height / 2 + distance)};
}

/**
 * A consumer that fetches its messages gets no requests, so only the arrow of its fetches stays. That arrow shows no
 * failures: it includes the heartbeats that all hosts of a control group except the leader reject.
 */
function callsToDraw(calls: Call[]): Call[] {
  const reverseOf = ({from, to}: Call) => calls.find(back => back.from === to && back.to === from);
  return calls.filter(call => call.sent.length > 0 || !reverseOf(call)?.sent.length)
    .map(call => (reverseOf(call)?.sent.length === 0 ? {...call, failed: []} : call));
}

class Arrow {
  readonly line = svg('g');
  readonly label = svg('g', {class: 'rate'});
  private readonly flow = svg('path', {class: 'flow'});
  private readonly dots = svg('path', {class: 'dots'});
  private readonly head = svg('path', {class: 'head', d: 'M-1-6L8 0L-1 6Z'});
  private readonly sent = svg('text', {'text-anchor': 'middle'});
  private readonly failed = svg('text', {'text-anchor': 'middle', class: 'bad'});

  /** An arrow of a folded region is hidden while it is idle. */
  constructor(readonly call: Call, title: string, private readonly isFolded: boolean) {
    this.line.append(svg('title', {}, title), this.flow, this.dots, this.head);
    this.label.append(this.sent, this.failed);
  }

  place({boxes, isAcross}: Layout, route: Layout['calls'][number]): void {
    const bends = route.points.slice(1, -1);
    const [from, to] = [boxes[this.call.from], boxes[this.call.to]];
    const end = portOf(to, bends.at(-1) ?? from, isAcross, 9);
    const path = curveThrough([portOf(from, bends[0] ?? to, isAcross, 1), ...bends, end], isAcross);
    const angle = isAcross ? (end.x < to.x ? 0 : 180) : (end.y < to.y ? 90 : 270);
    this.flow.setAttribute('d', path);
    this.dots.setAttribute('d', path);
    this.head.setAttribute('transform', `translate(${end.x} ${end.y}) rotate(${angle})`);
    this.label.setAttribute('transform', `translate(${route.x} ${route.y})`);
    this.sent.setAttribute('y', isAcross ? '-10' : '0');
    this.failed.setAttribute('y', isAcross ? '20' : '15');
  }

  show(moment: Moment): void {
    const rates = moment.rates(this.call);
    const {sent, failed} = rates ?? {sent: 0, failed: 0};
    const state = failed > 0.3 * sent ? 'failing' : failed > 0.01 * sent ? 'ailing' : sent > 0 ? '' : 'idle';
    setAttribute(this.line, 'class', `arrow ${state}`);
    for (const part of this.isFolded ? [this.line, this.label] : []) {
      setAttribute(part, 'visibility', state === 'idle' ? 'hidden' : 'visible');
    }
    setAttribute(this.flow, 'stroke-width', sent > 0 ? Math.min(12, 4 + 1.6 * Math.log10(1 + sent)).toFixed(1) : 1.5);
    setText(this.sent, rates && this.call.sent.length > 0 ? rateText(sent) : '');
    // Failures lag behind their calls, so the two rates differ by chance even if all calls fail.
    const isTotal = failed > 0.995 * sent && failed < 1.1 * sent;
    setText(this.failed, isTotal ? 'all fail' : failed > 0 ? `${rateText(failed)} fail` : '');
  }
}

export class Diagram {
  readonly element = html('div', {class: 'diagram'});
  private readonly picture = svg('svg', {role: 'group', 'aria-label': 'Components and their calls'});
  private readonly regions = svg('g');
  private readonly layouts = new Map<boolean, Layout>();
  private readonly foldedRegions: Set<string>;
  private boxes: (Box | RegionBox)[] = [];
  private arrows: Arrow[] = [];
  private reversed = new Set<Call>();
  private shown?: Layout;

  constructor(private readonly data: ReplayData) {
    this.foldedRegions = foldedAtFirst(data);
    this.build();
    this.element.append(this.picture);
  }

  private build(): void {
    const {nodes, calls} = folded(this.data, this.foldedRegions);
    this.boxes = nodes.map(({name, isFolded, components}) =>
      (isFolded ? new RegionBox(name, components) : new Box(components[0])));
    this.arrows = callsToDraw(calls).map(call => {
      const [from, to] = [nodes[call.from], nodes[call.to]];
      return new Arrow(call, `${from.name} calls ${to.name}`, from.isFolded || to.isFolded);
    });
    this.reversed = callsBack(nodes, this.arrows.map(arrow => arrow.call));
    this.picture.replaceChildren(this.regions, ...this.arrows.map(arrow => arrow.line),
      ...this.boxes.map(box => box.element), ...this.arrows.map(arrow => arrow.label));
    this.layouts.clear();
  }

  /** Folds a region into one box, or unfolds it. */
  toggle(region: string, width: number): void {
    if (!this.foldedRegions.delete(region)) this.foldedRegions.add(region);
    this.build();
    this.fit(width);
    [...this.picture.querySelectorAll<SVGElement>('[data-fold]')].find(one => one.dataset.fold === region)?.focus();
  }

  private layOut(isAcross: boolean, regions: string[]): Layout {
    const graph = new dagre.graphlib.Graph({multigraph: true, compound: regions.length > 0});
    graph.setGraph({rankdir: isAcross ? 'LR' : 'TB', nodesep: isAcross ? 26 : 14, edgesep: 14,
      ranksep: isAcross ? (this.foldedRegions.size > 0 ? 100 : 16) : 30, marginx: 4, marginy: 22});
    regions.forEach((_, index) => graph.setNode(`region ${index}`, {}));
    this.boxes.forEach((box, index) => {
      graph.setNode(`box ${index}`, box instanceof Box ? {...box.outer} : {width: box.width, height: box.height});
      const region = box instanceof Box ? regions.indexOf(box.component.region) : -1;
      if (region >= 0) graph.setParent(`box ${index}`, `region ${region}`);
    });
    const calls = this.arrows.map(arrow => arrow.call);
    const edgeOf = (call: Call) => (this.reversed.has(call) ? {v: `box ${call.to}`, w: `box ${call.from}`, name: 'back'}
      : {v: `box ${call.from}`, w: `box ${call.to}`});
    calls.forEach(call => graph.setEdge(edgeOf(call),
      {width: call.failed.length > 0 ? 72 : 48, height: call.failed.length > 0 ? 36 : 22, labelpos: 'c'}));
    dagre.layout(graph);
    const routeOf = (call: Call) => {
      const route = graph.edge(edgeOf(call)) as Layout['calls'][number];
      return this.reversed.has(call) ? {...route, points: [...route.points].reverse()} : route;
    };
    const {width = 0, height = 0} = graph.graph();
    return {isAcross, width, height,
      boxes: this.boxes.map((_, index) => graph.node(`box ${index}`) as Place),
      regions: regions.map((name, index) => [name, graph.node(`region ${index}`) as Place]),
      calls: calls.map(routeOf)};
  }

  private layoutOf(isAcross: boolean): Layout {
    const {components} = this.data;
    const all = new Set(components.flatMap(one => [one.region, ...one.instances.map(each => each.region)])
      .filter(Boolean));
    const framed = all.size > 1 ? [...new Set(components.map(one => one.region))]
      .filter(name => name && !this.foldedRegions.has(name)) : [];
    if (!this.layouts.has(isAcross)) {
      try {
        this.layouts.set(isAcross, this.layOut(isAcross, framed));
      } catch {
        this.layouts.set(isAcross, this.layOut(isAcross, []));  // dagre fails on some graphs with clusters
      }
    }
    return this.layouts.get(isAcross) as Layout;
  }

  /** Requests flow from left to right if that fits, else downwards. */
  fit(width: number): void {
    const across = this.layoutOf(true);
    const isAcross = width > SCALE_MIN * across.width || this.layoutOf(false).width > 0.9 * across.width;
    const layout = this.layoutOf(isAcross);
    const scale = Math.max(SCALE_MIN, Math.min(isAcross ? 1.15 : 1, width / layout.width));
    this.picture.setAttribute('width', String(Math.floor(layout.width * scale)));
    if (layout === this.shown) return;
    this.shown = layout;
    this.picture.setAttribute('viewBox', `0 0 ${layout.width} ${layout.height}`);
    this.boxes.forEach((box, index) => {
      const {x, y, height} = layout.boxes[index];
      box.element.setAttribute('transform', `translate(${x - box.width / 2} ${y + height / 2 - box.height})`);
    });
    layout.calls.forEach((route, index) => this.arrows[index].place(layout, route));
    const foldable = foldableRegions(this.data);
    this.regions.replaceChildren(...layout.regions.map(([name, {x, y, width: across, height}]) =>
      svg('g', {class: 'region', transform: `translate(${x - across / 2} ${y - height / 2})`},
        svg('rect', {width: across, height, rx: 12}),
        svg('text', {x: across - 12, y: 4, 'text-anchor': 'end',
          ...foldable.includes(name) && {tabindex: 0, role: 'button', 'data-fold': name, 'aria-expanded': 'true'}},
        (foldable.includes(name) ? '▾ ' : '') + shortened(name, 24)))));
  }

  show(moment: Moment, view: string): void {
    this.boxes.forEach(box => box.show(moment, view));
    this.arrows.forEach(arrow => arrow.show(moment));
  }
}
