// The instances in a box: a bar for each one, which shows its load and its condition.
import {h, type ComponentChild} from 'preact';
import type {Component, Instance} from './data';
import type {Place} from './layout';
import {heatOf, nameWithin, type Moment} from './moment';
import {shortened} from './units';

/** The margin of the texts in a box. */
export const INSET = 12;
/** The bars begin below the texts. */
export const BARS_TOP = 68;
/** Of a box with one row of bars. */
export const ONE_ROW_HEIGHT = 89;
const BAND = 14;
const PLACES_MAX = 12;

/** Here the point is the upper left corner. */
type Cell = Place & {instance: Instance; name: string};

export interface Cells {
  cells: Cell[];
  labels: [y: number, text: string][];
  /** Of the box. */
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

/** Rows by region and zone, for a box that is as high as they need. */
export function cellsByPlace(component: Component, boxWidth: number): Cells {
  const places = placesOf(component);
  const left = INSET + Math.max(0, ...places.map(([label]) => (label ? label.length * 6 + 7 : 0)));
  const most = Math.max(0, ...places.map(([, instances]) => instances.length));
  const [gap, height] = [most > 60 ? 1 : most > 8 ? 2 : 4, most > 60 ? 6 : 10];
  const space = boxWidth - INSET - left + gap;
  const columns = Math.min(most, Math.floor(space / (most > 60 ? 7 : 12)));
  const all: Cells = {cells: [], labels: [], height: BARS_TOP};
  for (const [label, instances] of places) {
    all.labels.push([all.height + 9, label]);
    all.cells.push(...instances.map((instance, index) => ({instance, name: nameWithin(component, instance.address),
      x: left + (index % columns) * space / columns, y: all.height + Math.floor(index / columns) * (height + gap),
      width: space / columns - gap, height})));
    all.height += Math.max(15, Math.ceil(instances.length / columns) * (height + gap) + 2);
  }
  all.height += places.length > 0 ? 6 : component.series.length > 0 ? 0 : -12;
  return all;
}

/** All instances in the space of one row, for a box that keeps its size. */
export function cellsInBand(components: Component[], boxWidth: number): Cells {
  const instances = components.filter(one => placesOf(one).length > 0).flatMap(component => component.instances
    .map(instance => ({instance, name: nameWithin(component, instance.address)})));
  const rows = Math.ceil(Math.sqrt(instances.length / 16));
  const columns = Math.ceil(instances.length / rows);
  const gap = rows > 3 ? 0.5 : rows > 1 || columns > 8 ? 2 : 4;
  const [across, down] = [(boxWidth - 2 * INSET + gap) / columns, (BAND + gap) / rows];
  return {labels: [], height: ONE_ROW_HEIGHT, cells: instances.map((one, index) => ({...one, width: across - gap,
    height: down - gap, x: INSET + (index % columns) * across, y: BARS_TOP - 2 + Math.floor(index / columns) * down}))};
}

/** Preact skips an element that it has seen before. */
const drawnCells = new WeakMap<Cell, [condition: string, view: ComponentChild]>();

function cellView(cell: Cell, condition: string): ComponentChild {
  const {instance, name, ...place} = cell;
  if (drawnCells.get(cell)?.[0] !== condition) {
    drawnCells.set(cell, [condition, h('rect', {...place, rx: 2, 'data-address': instance.address,
      class: `cell is-${condition.replace(' ', '-')}`}, h('title', {}, name))]);
  }
  return drawnCells.get(cell)?.[1];
}

/** All bars of one colour are one path, and so are the crosses. Hundreds of elements would be slow to change. */
export function cellsView({cells, labels}: Cells, moment: Moment): ComponentChild {
  const paths = {calm: '', warm: '', full: '', cross: ''};
  const views = cells.map(cell => {
    const {instance, x, y, width, height} = cell;
    const condition = moment.condition(instance);
    const busy = Math.min(1, Math.max(0, ...moment.loads(instance).map(load => load.busy)));
    const [left, length, arm] = [x.toFixed(1), Math.max(1.5, busy * width).toFixed(1), Math.round(height * 0.6)];
    if (busy > 0) paths[heatOf(busy, moment.data)] += `M${left} ${y}h${length}v${height}h-${length}z`;
    if (condition === 'down') {
      paths.cross += `M${(x + (width - arm) / 2).toFixed(1)} ${y + (height - arm) / 2}l${arm} ${arm}m0-${arm}` +
        `l-${arm} ${arm}`;
    }
    return cellView(cell, condition);
  });
  return h('g', {}, labels.map(([y, label]) => h('text', {x: INSET, y, class: 'place'}, label)), views,
    Object.entries(paths).map(([name, d]) => h('path', {class: `over ${name}`, d})));
}
