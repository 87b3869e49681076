// The boxes and arrows of the drawing, as SVG.
import {h} from 'preact';
import type {ComponentChild} from 'preact';
import {marginsOf, pathsOf} from '../report/shapes.ts';
import {counted, loadText, shortened, withUnit} from '../report/units.ts';
import {valueAt} from '../workplace/schema.ts';
import {outletOf} from './actions.ts';
import type {Board} from './board.ts';
import {USERS} from './design.ts';
import type {Design, Link, Part} from './design.ts';
import {TITLE_LETTERS, pathsOfArrow} from './layout.ts';
import type {Arrow, Box} from './layout.ts';
import {keysIn, textIn} from './values.ts';

const INSET = 12;
const WARM = 0.6;
const FULL = 0.8;
const BADGES_MAX = 3;

export const wordsOf = (name: string) => name.replaceAll('_', ' ');
export const heatOf = (busy = 0) => busy > FULL ? 'full' : busy > WARM ? 'warm' : 'calm';

/** "10 shards × 2", as far as the text has plain numbers. */
function sizeOf(design: Design, {keys}: Part): string {
  const counts = ['shards', 'brokers', 'nodes', 'instances', 'servers', 'replicas']
    .map(key => [design.withParameter(textIn(keys[key])), key]).filter(([count]) => /^\d+k?$/.test(count));
  if (counts.length === 0) return '';
  const [[count, noun], copies] = counts;
  return `${count} ${count === '1' ? noun.slice(0, -1) : noun}${copies && noun === 'shards' ? ` × ${copies[0]}` : ''}`;
}

function captionOf(design: Design, {parts, isGroup}: Box): string {
  const [part] = parts;
  if (isGroup) return parts.filter(one => !one.holder).map(one => one.name).join(', ');
  if (part.path.length === 0) return part.id === USERS ? '' : 'given';
  const kind = wordsOf(design.withParameter(textIn(part.keys.like)) || part.kind);
  const rate = Object.values(keysIn(part.keys.arrivals)).map(one => design.withParameter(textIn(one)))[0];
  if (/^\d/.test(rate ?? '')) return rate;
  if (part.holder) return `${kind} in ${part.holder.name}`;
  return [kind !== wordsOf(part.name) && kind, sizeOf(design, part)].filter(Boolean).join(', ');
}

function boxView(board: Board, box: Box): ComponentChild {
  const {id, parts, width, height, isGroup} = box;
  const [part] = parts;
  const [outline, trim] = pathsOf(box.shape, width, height);
  const figures = board.figures.of(parts);
  const played = board.playback.stateOf(parts);
  const busy = played ? played.busy : figures.bound ?? figures.busy;
  const sign = !played && figures.bound ? '≤' : '';
  const heat = heatOf((played ?? figures).busy);  // an upper bound proves no overload
  const trouble = played?.trouble || (parts.some(one => board.mistaken.has(one.id)) ? 'has a mistake' : '');
  const title = part.id === USERS || (part.holder && !isGroup) ? part.name : id;
  const caption = captionOf(board.design, box);
  const note = isGroup ? `▸ ${counted(parts.length, 'part')}` : part.isInherited ? 'from another file' : '';
  const text = (name: string, y: number, words: string, isRight = false) => words && h('text',
    {'class': name, 'x': isRight ? width - INSET : INSET, y, 'text-anchor': isRight ? 'end' : undefined}, words);
  const track = width - 2 * INSET - (sign ? 52 : 42);
  const isTall = height > 60;
  const isBorrowed = !isGroup && part.id !== USERS && (part.holder || part.path.length === 0);
  return h('g', {
    'key': id, 'data-box': id, 'tabindex': 0, 'role': 'button', 'aria-pressed': board.selected === id,
    'class': `part ${box.shape} ${heat}${trouble ? ' hurt' : ''}${isBorrowed ? ' borrowed' : ''}`,
    'transform': `translate(${box.x - width / 2} ${box.y - height / 2})`,
  },
  h('title', {}, [title, caption, busy !== undefined && `${sign}${loadText(busy)} busy`,
    figures.stored && `${figures.stored} stored`, figures.price, trouble, note].filter(Boolean).join(', ')),
  played?.isNamed && h('path', {class: 'halo', d: outline}),
  h('path', {class: 'outline', d: outline}), trim && h('path', {class: 'trim', d: trim}),
  text('name', 24, shortened(title, TITLE_LETTERS)),
  text('caption', 41, shortened(caption, Math.floor((width - INSET) / 6.1))),
  isTall && busy !== undefined && h('g', {},
    h('rect', {class: 'track', x: INSET, y: 50, width: track, height: 7, rx: 3}),
    h('rect', {class: 'level', x: INSET, y: 50, width: Math.max(3, Math.min(1, busy) * track), height: 7, rx: 3}),
    text('busy', 58, sign + (busy >= 10 ? `${Math.round(busy)}×` : loadText(busy)), true)),
  isTall && [text('caption price', 74, figures.price), text('caption stored', 74, figures.stored, true)],
  (trouble || note) && h('text', {'class': trouble ? 'trouble' : 'remark', 'x': width / 2, 'y': height + 18,
    'text-anchor': 'middle'}, trouble || note),
  !isGroup && board.language && outletOf(board.language, part)
    && h('g', {class: 'port', transform: `translate(${width + marginsOf(box.shape).x} ${height / 2})`},
      h('title', {}, 'Drag to another box'), h('circle', {r: 9}), h('path', {d: 'M-4 0h8M0-4v8'})));
}

/** The operation, and the name of its reply. */
function labelOf({design, flow}: Board, {operation, path}: Link): string[] {
  const {as, value} = keysIn(valueAt(design.data, path.slice(0, -1)));
  const sent = design.termsOf(flow!).get(textIn(value))?.replace('the ', '') ?? textIn(value);
  return [wordsOf(operation), as ? `→ ${textIn(as)}` : sent];
}

function arrowViews(board: Board, arrow: Arrow, calls: Link[], route?: Set<Link>) {
  const [line, head] = pathsOfArrow(arrow);
  const rates = board.playback.ratesOf(arrow.from.parts, arrow.to.parts);
  const steps = board.playback.isShown ? []
    : arrow.links.filter(link => calls.includes(link)).slice(0, BADGES_MAX);
  const taken = board.playback.isShown ? [] : arrow.links.filter(link => !route || route.has(link));
  const isFailing = rates && rates.failed > 0.01 * rates.sent;
  const tone = isFailing ? 'failing' : (rates ? rates.sent > 0 : taken.length > 0) ? 'taken' : 'idle';
  const rate = (value: number) => withUnit(Number(value.toPrecision(2)), '1/s');
  const operations = [...new Set((steps.length > 0 ? steps : taken).map(link => wordsOf(link.operation)))];
  const [above, below] = rates ? [rate(rates.sent), isFailing ? `${rate(rates.failed)} fail` : '']
    : steps.length === 1 ? labelOf(board, steps[0])
      : [operations.length === 1 || steps.length > 0 ? operations.join(', ') : '', ''];
  const gap = steps.length > 0 ? 15 : 7;
  const words = (y: number, text: string) => text && h('text', {y, 'text-anchor': 'middle'}, shortened(text, 12));
  const choose = () => board.follow(steps[0] ?? arrow.links[0]);
  return {
    line: h('g', {'class': `arrow ${tone}`, 'data-arrow': `${arrow.from.id} ${arrow.to.id}`, 'onClick': choose},
      h('title', {}, `${arrow.from.id} calls ${[...new Set(arrow.links.map(link => link.address))].join(', ')}`),
      h('path', {class: 'grip', d: line}), h('path', {class: 'line', d: line}), h('path', {class: 'head', d: head})),
    label: h('g', {class: `words ${tone}`, transform: `translate(${arrow.x} ${arrow.y})`, onClick: choose},
      words(-gap, above), words(gap + 9, below),
      steps.map((link, index) => h('g',
        {class: 'badge', transform: `translate(${22 * index - 11 * steps.length + 11})`},
        h('circle', {r: 10}), words(4.5, String(calls.indexOf(link) + 1))))),
  };
}

export function pictureOf(board: Board): ComponentChild {
  const {design, flow, layout} = board;
  const calls = flow ? design.callsOf(flow) : [];
  const route = flow && design.routeOf(flow);
  const arrows = layout.arrows.map(arrow => arrowViews(board, arrow, calls, route));
  return [arrows.map(({line}) => line), layout.boxes.map(box => boxView(board, box)), arrows.map(({label}) => label)]
    .map(layer => h('g', {}, layer));
}
