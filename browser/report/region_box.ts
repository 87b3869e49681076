// A folded region in the diagram: one box with a row for each of its components.
import type {Component} from './data';
import {setAttribute, setText, svg} from './dom';
import {heatOf, isOut, type Moment} from './moment';
import {loadText, shortened, withUnit} from './units';

const INSET = 12;
const TOP = 34;
const ROW = 21;
const BAR = 40;

class Row {
  readonly element: SVGGElement;
  private readonly level = svg('rect', {y: 6, height: 9, rx: 2});
  private readonly text: SVGTextElement;

  constructor(readonly component: Component, index: number, width: number) {
    const name = component.name.split('.').filter((step, place) => place === 0 || step !== component.region).join('.');
    const left = width - INSET - 38 - BAR;
    this.level.setAttribute('x', String(left));
    this.text = svg('text', {x: width - INSET, y: 15, 'text-anchor': 'end'});
    this.element = svg('g', {class: 'row', tabindex: 0, role: 'button', 'data-view': component.name,
      transform: `translate(0 ${TOP + index * ROW})`},
    svg('title', {}, [component.name, component.kind, component.tag].filter(Boolean).join(', ')),
    svg('rect', {class: 'ground', x: 4, width: width - 8, height: ROW, rx: 4}),
    svg('text', {x: INSET, y: 15}, shortened(name, 17)),
    component.instances.some(one => one.resources.length > 0) &&
      svg('rect', {class: 'cell', x: left, y: 6, width: BAR, height: 9, rx: 2}),
    this.level, this.text);
  }

  /** Returns the numbers of its instances that exist, and of those out of service. */
  show(moment: Moment, isOpen: boolean): {present: number; out: number} {
    const {instances, series} = this.component;
    const conditions = instances.map(one => moment.condition(one)).filter(one => one !== 'absent');
    const out = conditions.filter(isOut);
    const loads = instances.flatMap(one => moment.loads(one)).map(load => load.busy);
    const busy = Math.max(0, ...loads);
    const main = series.find(one => one.unit !== 'ns' && moment.reading(one) !== undefined);
    const reading = main ? `${main.name.split(/[ _]/)[0]} ${withUnit(moment.reading(main) ?? 0, main.unit)}` : '';
    const usual = loads.length > 0 ? loadText(busy) : reading;
    setAttribute(this.level, 'width', (busy * BAR).toFixed(1));
    setAttribute(this.level, 'class', `over ${heatOf(busy, moment.data)}`);
    setText(this.text, out.length === 0 ? usual : out.length === conditions.length ? out[0] : `−${out.length}`);
    setAttribute(this.text, 'class', out.length > 0 ? 'bad' : '');
    setAttribute(this.element, 'aria-pressed', String(isOpen));
    return {present: conditions.length, out: out.length};
  }
}

export class RegionBox {
  readonly element: SVGGElement;
  readonly width = 214;
  readonly height: number;
  private readonly rows: Row[];
  private readonly status = svg('text', {x: this.width - INSET, y: 23, 'text-anchor': 'end', class: 'status bad'});

  constructor(readonly region: string, components: Component[]) {
    this.rows = components.map((component, index) => new Row(component, index, this.width));
    this.height = TOP + this.rows.length * ROW + 7;
    this.element = svg('g', {},
      svg('rect', {class: 'outline', width: this.width, height: this.height, rx: 9}),
      svg('text', {x: INSET, y: 23, class: 'title', tabindex: 0, role: 'button', 'data-fold': region,
        'aria-expanded': 'false'}, svg('title', {}, 'Show each component'), `▸ ${shortened(region, 14)}`),
      this.status, ...this.rows.map(row => row.element));
  }

  show(moment: Moment, view: string): void {
    const rows = this.rows.map(row => row.show(moment, row.component.name === view));
    const isDead = rows.some(({out}) => out > 0) && rows.every(({present, out}) => out === present);
    setText(this.status, isDead ? 'lost' : '');
    setAttribute(this.element, 'class', `box folded${isDead ? ' dead' : rows.some(({out}) => out > 0) ? ' hurt' : ''}`);
  }
}
