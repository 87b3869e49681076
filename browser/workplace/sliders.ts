// A slider for each parameter that is a quantity, and for each load. It changes the text, and the text moves it.
import {html} from '../report/dom.ts';
import type {Desk} from './desk.ts';
import {parametersOf} from './edits.ts';
import {byId} from './text.ts';

const QUANTITY = /^(\d+(?:\.\d+)?)([a-zA-Z%/]*)$/;
const ROUND_NUMBERS = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 7, 8, 9];
const REACH = 10;  // times the written value, in both directions
/** The slider of a small load goes up to this rate, which fills a usual server. */
const RATE_REACH = 5000;

/** The values of a slider: the written one and round numbers around it. Empty if it is no positive quantity. */
export function stepsAround(value: string): string[] {
  const [, digits, unit] = value.match(QUANTITY) ?? [];
  const middle = Number(digits);
  if (!(middle > 0)) return [];
  const isWhole = Number.isInteger(middle) && ['', 'B', 'ns'].includes(unit);
  const largest = unit === '%' && middle <= 100 ? Math.min(100, middle * REACH)
    : Math.max(middle * REACH, unit === '/s' ? RATE_REACH : 0);
  const power = Math.floor(Math.log10(middle));
  const round = [power - 1, power, power + 1]
    .flatMap(exponent => ROUND_NUMBERS.map(one => Number(`${one}e${exponent}`)));
  return [...new Set([middle, ...round])]
    .filter(number => number >= middle / REACH && number <= largest && (!isWhole || Number.isInteger(number)))
    .sort((one, other) => one - other)
    .map(number => number === middle ? value : number + unit);
}

class Slider {
  readonly element: HTMLElement;
  private readonly input = html('input', {type: 'range', min: 0});
  private readonly shown = html('b', {'aria-hidden': 'true'});
  private steps: string[] = [];

  constructor(name: string, write: (value: string) => void, run: () => void) {
    this.element = html('label', {}, html('span', {}, name), this.shown, this.input);
    this.input.addEventListener('input', () => write(this.steps[this.input.valueAsNumber]));
    this.input.addEventListener('change', run);
  }

  /** The scale stays as long as it has the value. */
  show(value: string): void {
    if (!this.steps.includes(value)) this.steps = stepsAround(value);
    this.input.max = String(this.steps.length - 1);
    this.input.valueAsNumber = this.steps.indexOf(value);
    this.input.setAttribute('aria-valuetext', value);
    this.shown.textContent = value;
  }
}

export function keepSliders(desk: Desk, run: () => void): void {
  const sliders = new Map<string, Slider>();
  const write = (name: string, insert: string) => {
    const written = parametersOf(desk.work.text)?.find(parameter => parameter.name === name);
    if (written) desk.editor.view.dispatch({changes: {from: written.from, to: written.to, insert}});
  };
  desk.on('open', () => {
    sliders.clear();
    byId('sliders').replaceChildren();
  });
  desk.on('edit', () => {
    const parameters = parametersOf(desk.work.text)?.filter(({value}) => stepsAround(value).length > 1);
    byId<HTMLFieldSetElement>('sliders').disabled = !parameters;
    if (!parameters) return;
    const elements = parameters.map(({name, value}) => {
      if (!sliders.has(name)) sliders.set(name, new Slider(name, next => write(name, next), run));
      sliders.get(name)!.show(value);
      return sliders.get(name)!.element;
    });
    // An element that is put in again loses the focus.
    const present = byId('sliders').children;
    if (elements.length !== present.length || elements.some((element, index) => element !== present[index])) {
      byId('sliders').replaceChildren(...elements);
    }
  });
}
