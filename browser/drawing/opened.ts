// An opened box lists its servers, each with its role, its load and its queue.
import {h} from 'preact';
import type {ComponentChild} from 'preact';
import {BARS_TOP, INSET} from '../report/cells.ts';
import type {Component, Instance} from '../report/data.ts';
import type {Size} from '../report/layout.ts';
import {heatOf, nameWithin} from '../report/moment.ts';
import type {Moment} from '../report/moment.ts';
import {loadText, shortened, withPrefix} from '../report/units.ts';

const ROWS_MAX = 12;
const ROW = 22;
const WIDTH = 356;
const BAR = {x: 186, y: 6, height: 10, rx: 2};
const BAR_WIDTH = 44;

const serversOf = (components: Component[]) =>
  components.flatMap(component => component.instances.map(instance => ({component, instance})));

/** Nothing for a box without servers. */
export function openedSize(components: Component[]): Size | undefined {
  const {length} = serversOf(components);
  return length === 0 ? undefined : {width: WIDTH, height: BARS_TOP + ROW * Math.min(length, ROWS_MAX + 1) + 8};
}

function rowView(component: Component, instance: Instance, index: number, moment: Moment): ComponentChild {
  const {address} = instance;
  const condition = moment.condition(instance);
  const loads = moment.loads(instance);
  const busy = Math.max(0, ...loads.map(load => load.busy));
  const waiting = loads.reduce((sum, load) => sum + load.waiting, 0);
  const role = condition === 'up' ? moment.roles(component).get(address) : condition.replace('absent', 'not in use');
  const text = (x: number, words?: string, more = {}) => words && h('text', {x, y: 15, ...more}, words);
  return h('g', {'key': address, 'class': 'entry', 'data-address': address,
    'transform': `translate(0 ${BARS_TOP + index * ROW})`},
  h('rect', {class: 'ground', x: 4, width: WIDTH - 8, height: ROW, rx: 4}),
  text(INSET, shortened(nameWithin(component, address), 16)),
  text(122, role, {class: ['up', 'absent'].includes(condition) ? 'kind' : 'bad'}),
  h('rect', {...BAR, class: `cell is-${condition.replace(' ', '-')}`, width: BAR_WIDTH}),
  h('rect', {...BAR, class: `over ${heatOf(busy, moment.data)}`, width: busy * BAR_WIDTH}),
  loads.length > 0 && [text(BAR.x + BAR_WIDTH + 5, loadText(busy)),
    text(WIDTH - INSET, `${withPrefix(waiting < 10 ? Number(waiting.toFixed(1)) : Math.round(waiting))} wait`,
      {'class': 'kind', 'text-anchor': 'end'})]);
}

/** Of many servers, those with a fault come first. */
export function openedView(components: Component[], moment: Moment): ComponentChild {
  const servers = serversOf(components);
  const isQuiet = ({conditions = []}: Instance) => Number(servers.length > ROWS_MAX && conditions.length < 2);
  return [servers.sort((one, other) => isQuiet(one.instance) - isQuiet(other.instance)).slice(0, ROWS_MAX)
    .map(({component, instance}, index) => rowView(component, instance, index, moment)),
  servers.length > ROWS_MAX && h('text', {class: 'kind', x: INSET, y: BARS_TOP + ROWS_MAX * ROW + 15},
    `and ${components.reduce((sum, {count}) => sum + count, 0) - ROWS_MAX} more`)];
}
