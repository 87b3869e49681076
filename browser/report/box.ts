// The box of a component in the diagram: its name, its state, and a bar for each instance, in rows by region and zone.
import {ROLES, type Component, type Instance} from './data';
import {setAttribute, setText, svg} from './dom';
import {heatOf, isOut, nameWithin, type Load, type Moment} from './moment';
import {marginsOf, pathsOf, shapeOf} from './shapes';
import {loadText, shortened, withPrefix, withUnit} from './units';

const INSET = 12;
const PLACES_MAX = 12;

interface Cell {
  instance: Instance;
  element: SVGRectElement;
  x: number;
  y: number;
  width: number;
  height: number;
}

/** The instances by the label of their place. The only label is empty if they have one place, or too many. */
function placesOf({instances}: Component): [string, Instance[]][] {
  const isPlain = (one: Instance) => one.resources.length === 0 && (one.conditions?.length ?? 0) < 2;
  if (instances.length === 1 && isPlain(instances[0])) return [];
  const isSpread = new Set(instances.flatMap(one => one.region ?? [])).size > 1;
  const places = new Map<string, Instance[]>();
  for (const instance of instances) {
    const zone = instance.zone == null ? '' : `${isSpread ? 'z' : 'zone '}${instance.zone}`;
    const label = `${isSpread ? shortened(instance.region ?? '', 8) : ''} ${zone}`.trim();
    places.set(label, [...places.get(label) ?? [], instance]);
  }
  if (places.size > PLACES_MAX) return [['', instances]];
  return [...places].sort(([one], [other]) => one.localeCompare(other, 'en', {numeric: true}));
}

export class Box {
  readonly element: SVGGElement;
  readonly width: number;
  height = 68;
  /** With the parts of its shape that extend beyond the text. */
  readonly outer: {width: number; height: number};
  private readonly cells: Cell[] = [];
  /** All bars of one colour are one path, and so are the crosses. Hundreds of elements would be slow to change. */
  private readonly paths = ['calm', 'warm', 'full', 'cross'].map(name => svg('path', {class: `over ${name}`}));
  private readonly load: SVGTextElement;
  private readonly status = svg('text', {x: INSET, y: 59, class: 'status'});

  constructor(readonly component: Component) {
    const {name, kind, count, tag} = component;
    this.width = count > 100 ? 248 : Math.max(172, 76 + 9.5 * Math.min(name.length, 18));
    this.load = svg('text', {x: this.width - INSET, y: 23, 'text-anchor': 'end'});
    const rows = svg('g');
    const places = placesOf(component);
    const left = INSET + Math.max(0, ...places.map(([label]) => (label ? label.length * 6 + 7 : 0)));
    const most = Math.max(0, ...places.map(([, instances]) => instances.length));
    for (const [label, instances] of places) {
      rows.append(svg('text', {x: INSET, y: this.height + 9, class: 'place'}, label));
      this.addCells(rows, instances, left, most);
    }
    this.height += places.length > 0 ? 6 : component.series.length > 0 ? 0 : -12;
    const shape = shapeOf(kind);
    const [outline, trim] = pathsOf(shape, this.width, this.height);
    const margins = marginsOf(shape);
    this.outer = {width: this.width + 2 * margins.x, height: this.height + margins.y};
    this.element = svg('g', {tabindex: 0, role: 'button', 'data-view': name, 'data-shape': shape},
      svg('title', {}, [name, tag, component.note].filter(Boolean).join(', ')),
      svg('path', {class: 'outline', d: outline}), trim && svg('path', {class: 'outline trim', d: trim}),
      svg('text', {x: INSET, y: 23, class: 'title'}, shortened(name, 18)),
      svg('text', {x: INSET, y: 42, class: 'kind'},
        shortened(kind.replaceAll('_', ' '), 16) + (count > 1 ? ` × ${count}` : '')),
      tag && svg('text', {x: 2, y: -6 - margins.y, class: component.isBad ? 'label bad' : 'label'}, tag),
      this.load, this.status, rows, ...this.paths);
  }

  /** `most` is the largest number of instances in one place. */
  private addCells(rows: SVGGElement, instances: Instance[], left: number, most: number): void {
    const space = this.width - INSET - left;
    const gap = most > 60 ? 1 : most > 8 ? 2 : 4;
    const columns = Math.min(most, Math.floor((space + gap) / (most > 60 ? 7 : 12)));
    const width = (space + gap) / columns - gap;
    const height = most > 60 ? 6 : 10;
    instances.forEach((instance, index) => {
      const x = left + (index % columns) * (width + gap);
      const y = this.height + Math.floor(index / columns) * (height + gap);
      const element = svg('rect', {x, y, width, height, rx: 2, 'data-address': instance.address},
        svg('title', {}, nameWithin(this.component, instance.address)));
      rows.append(element);
      this.cells.push({instance, element, x, y, width, height});
    });
    this.height += Math.max(15, Math.ceil(instances.length / columns) * (height + gap) + 2);
  }

  /** The first of these: a missing leader, instances out of service, a backlog, a move, a queue, a main series. */
  private statusOf(moment: Moment, busiest: Load | undefined): {text: string; isBad: boolean} {
    const {component} = this;
    const leaders = moment.inside(component).shards?.map(([, , members]) =>
      members.filter(([, role]) => ROLES[role] === 'leader').length) ?? [];
    const conditions = component.instances.map(instance => moment.condition(instance));
    const troubles = (['down', 'cut off', 'paused', 'slow'] as const).flatMap(condition => {
      const those = component.instances.filter((_, index) => conditions[index] === condition);
      const who = those.length === 1 && component.count > 1 ? nameWithin(component, those[0].address) : '';
      const subject = component.count === 1 ? '' : who && who.length < 9 ? who : String(those.length);
      return those.length === 0 ? [] : `${subject} ${condition}`.trim();
    });
    if (leaders.includes(0)) troubles.unshift('no leader');
    if (leaders.some(count => count > 1)) troubles.unshift('two leaders');
    if (troubles.length > 0) return {text: troubles.join(', '), isBad: true};
    const {partitions, partitionCount, move} = moment.inside(component);
    const backlog = partitions?.reduce((sum, [, , messages]) => sum + Math.max(0, ...messages), 0) ?? 0;
    if (partitions && partitions.length === partitionCount) {
      return {text: `backlog of ${withPrefix(backlog)}`, isBad: false};
    }
    if (move) return {text: component.names[move.stages[move.stage]], isBad: false};
    const series = component.series.filter(one => one.unit !== 'instances' && moment.reading(one));
    const main = series.find(one => one.unit !== 'ns') ?? series[0];
    if (busiest && busiest.waiting >= 5 && (!main || main.unit === 'ns' || main.unit === 'ratio')) {
      return {text: `${withPrefix(busiest.waiting)} wait for ${busiest.name}`, isBad: false};
    }
    const text = main ? `${main.name.replaceAll('_', ' ')} ${withUnit(moment.reading(main) ?? 0, main.unit)}` : '';
    return {text: text || (busiest && busiest.name !== 'cores' ? `busiest: ${busiest.name}` : ''), isBad: false};
  }

  show(moment: Moment, view: string): void {
    let busiest: Load | undefined;
    let [present, out] = [0, 0];
    const drawn = {calm: '', warm: '', full: '', cross: ''};
    for (const {instance, element, x, y, width, height} of this.cells) {
      const condition = moment.condition(instance);
      const loads = moment.loads(instance);
      const busy = Math.max(0, ...loads.map(load => load.busy));
      busiest = loads.reduce<Load | undefined>((one, other) => (one && one.busy >= other.busy ? one : other), busiest);
      present += Number(condition !== 'absent');
      out += Number(isOut(condition));
      setAttribute(element, 'class', `cell is-${condition.replace(' ', '-')}`);
      const [left, length, arm] = [x.toFixed(1), Math.max(1.5, busy * width).toFixed(1), Math.round(height * 0.6)];
      if (busy > 0) drawn[heatOf(busy, moment.data)] += `M${left} ${y}h${length}v${height}h-${length}z`;
      if (condition === 'down') {
        drawn.cross += `M${(x + (width - arm) / 2).toFixed(1)} ${y + (height - arm) / 2}l${arm} ${arm}m0-${arm}` +
          `l-${arm} ${arm}`;
      }
    }
    Object.values(drawn).forEach((path, index) => setAttribute(this.paths[index], 'd', path));
    const heat = heatOf(busiest?.busy ?? 0, moment.data);
    const {text, isBad} = this.statusOf(moment, busiest);
    setText(this.load, busiest ? loadText(busiest.busy) : '');
    setAttribute(this.load, 'class', `share ${heat}`);
    setText(this.status, shortened(text, Math.floor((this.width - 2 * INSET) / 6.4)));
    setAttribute(this.status, 'class', isBad ? 'status bad' : 'status');
    const state = out > 0 && out === present ? ' dead' : isBad ? ' hurt' : '';
    setAttribute(this.element, 'class', `box ${heat}${state}`);
    setAttribute(this.element, 'aria-pressed', String(this.component.name === view));
  }
}
