// The design as a diagram. Its boxes show the estimate, or the moment of a run.
import {h} from 'preact';
import type {ComponentChild} from 'preact';
import {BARS_TOP, INSET, ONE_ROW_HEIGHT, cellsInBand, cellsView} from '../report/cells.ts';
import type {Cells} from '../report/cells.ts';
import type {Component} from '../report/data.ts';
import {boxView, diagramOf} from '../report/diagram.ts';
import type {Stroke} from '../report/diagram.ts';
import {marginsOf} from '../report/shapes.ts';
import {stateOf, trafficOf} from '../report/state.ts';
import type {State} from '../report/state.ts';
import {counted, shortened} from '../report/units.ts';
import {missedCauses} from '../workplace/result.ts';
import {valueAt} from '../workplace/schema.ts';
import {accessOf} from './accesses.ts';
import {outletOf} from './actions.ts';
import type {Board} from './board.ts';
import {USERS} from './design.ts';
import type {Design, Link, Part} from './design.ts';
import type {Arrow, Box} from './layout.ts';
import {judgedText, realLoadOf, shareText} from './loads.ts';
import {roleOf} from './meanings.ts';
import {isUnused} from './needs.ts';
import {slipView} from './notes.ts';
import {openedView} from './opened.ts';
import {replyBefore, replyInWords} from './replies.ts';
import {keysIn, listIn, textIn, wordsOf} from './values.ts';

const WARM = 0.6;
const FULL = 0.8;
const BADGES_MAX = 3;
const LABEL_LETTERS = 14;
const COUNTING_KEYS = ['shards', 'brokers', 'nodes', 'instances', 'servers', 'replicas'];

const heatOf = (busy = 0) => busy > FULL ? 'full' : busy > WARM ? 'warm' : 'calm';
const isOwn = ({design}: Board, {parts}: Box, component: string, resource: string | null = null) =>
  parts.includes(design.ownerOf({component, resource})!);

/** "10 shards × 2", as far as the text has plain numbers. */
function sizeOf(design: Design, {keys}: Part): string {
  const counts = COUNTING_KEYS
    .map(key => [design.withParameter(textIn(keys[key])), key]).filter(([count]) => /^\d+k?$/.test(count));
  if (counts.length === 0) return '';
  const [[count, noun], copies] = counts;
  return `${count} ${count === '1' ? noun.slice(0, -1) : noun}${copies && noun === 'shards' ? ` × ${copies[0]}` : ''}`;
}

/** Without a run, the text decides. The size of a part of the question is unknown. */
function isSingle({design, playback}: Board, {parts, parts: [{kind, keys, path}]}: Box): boolean {
  const components = playback.run ? playback.componentsOf(parts) : [];
  if (components.length > 0) return components.length === 1 && components[0].count === 1;
  const all = {...keysIn(valueAt(design.question, ['kinds', kind, 'defaults'])), ...keys};
  return parts.length === 1 && path.length > 0 && !all.regions
    && COUNTING_KEYS.every(key => design.withParameter(textIn(all[key] ?? '1')) === '1');
}

/** Where the box replies, if calls follow that. With the steps open, only their operation counts. */
function replyOf({design, showsSteps, flow}: Board, {parts}: Box): string {
  const flows = design.flows.filter(one => parts.includes(one.part));
  const [[name, words] = []] = flows.filter(one => !showsSteps || one === flow)
    .map(one => [one.name, replyInWords(design, one)]).filter(([, text]) => text);
  return words ? `← ${flows.length > 1 ? `${name} ` : ''}${words}` : '';
}

function captionOf(design: Design, {parts, isGroup}: Box): string {
  const [part] = parts;
  if (isGroup) return parts.filter(one => !one.holder).map(one => one.name).join(', ');
  if (part.path.length === 0) return part.id === USERS ? '' : 'given';
  const kind = wordsOf(design.withParameter(textIn(part.keys.like)) || part.kind);
  const rate = Object.values(keysIn(part.keys.arrivals)).map(one => design.withParameter(textIn(one)))[0];
  const changes = listIn(design.data.timeline).some(event => textIn(keysIn(event).set).startsWith(`${part.id}.rate`));
  if (/^\d/.test(rate ?? '')) return changes ? `${rate} at first` : rate;
  if (part.holder) return `${kind} in ${part.holder.name}`;
  return [kind !== wordsOf(part.name) && kind, sizeOf(design, part)].filter(Boolean).join(', ');
}

/** What the estimate says about a box. */
function estimated(board: Board, box: Box): {state: State, body: ComponentChild} {
  const {busy, price, stored} = board.figures.of(box.parts);
  const isTall = box.height >= ONE_ROW_HEIGHT;
  const bar = {x: INSET, y: BARS_TOP, height: 10, rx: 2};
  const track = box.width - 2 * INSET;
  const heat = heatOf(busy);
  const textOf = board.design.question.real ? judgedText : shareText;
  return {
    state: {heat, health: '', status: '', load: isTall && busy !== undefined ? textOf(busy) : ''},
    body: isTall && [h('text', {class: 'kind price', x: INSET, y: 59}, price),
      h('text', {'class': 'kind stored', 'x': box.width - INSET, 'y': 59, 'text-anchor': 'end'}, stored),
      busy !== undefined && [h('rect', {...bar, class: 'cell', width: track}),
        h('rect', {...bar, class: `over ${heat}`, width: Math.max(3, Math.min(1, busy) * track)})]],
  };
}

const bands = new WeakMap<Component, {width: number, count: number, cells: Cells}>();

function bandOf(components: Component[], width: number): Cells {
  const known = bands.get(components[0]);
  if (known?.width === width && known.count === components.length) return known.cells;
  const cells = cellsInBand(components, width);
  bands.set(components[0], {width, count: components.length, cells});
  return cells;
}

/** What the run says about a box at its moment. A round has the loads of the real size. */
function played(board: Board, box: Box): {state: State, body: ComponentChild} | undefined {
  const {moment} = board.playback;
  const components = board.playback.componentsOf(box.parts);
  if (!moment || components.length === 0) return undefined;
  const state = stateOf(components, moment);
  const real = realLoadOf(board, box.parts);
  if (real) Object.assign(state, {load: judgedText(real.busy), heat: heatOf(real.busy)});
  if (box.height < ONE_ROW_HEIGHT) return {state: {...state, load: '', status: ''}, body: null};
  const isOpen = board.opened.has(box.id);
  return {state, body: [isOpen ? openedView(components, moment) : cellsView(bandOf(components, box.width), moment),
    h('g', {class: 'opener', transform: `translate(${box.width - 18} 40)`},
      h('title', {}, isOpen ? 'Close the box' : 'Show each server'), h('circle', {r: 11}),
      h('path', {d: isOpen ? 'M-4 2l4-4l4 4' : 'M-4-2l4 4l4-4'}))]};
}

function partView(board: Board, box: Box): ComponentChild {
  const {id, title, parts, width, height, isGroup} = box;
  const [part] = parts;
  const {run, line} = board.playback;
  const {state, body} = played(board, box) ?? estimated(board, box);
  const hasMistake = parts.some(one => board.mistaken.has(one.id));
  const need = isGroup ? '' : board.needs.of(part);
  const reply = isGroup ? '' : replyOf(board, box);
  const note = hasMistake ? 'has a mistake' : need || reply
    || (isGroup ? `▸ ${counted(parts.length, 'part')}` : part.isInherited ? 'from another file' : '');
  const cause = run?.result
    && missedCauses(run.result).find(({component, resource}) => isOwn(board, box, component, resource));
  const blame = cause && `Why ${shortened(cause.objective, 26)} is missed`;
  // An arrow from above has its label where a long tag would stand.
  const isBelow = board.layout.arrows.some(({from, to, isAcross}) => to === box && !isAcross && from.y < to.y);
  const tag = blame ? {text: isBelow ? 'Cause' : blame, isBad: true} : undefined;
  const caption = captionOf(board.design, box);
  const isBorrowed = !isGroup && part.id !== USERS && (part.holder || part.path.length === 0);
  // The button that opens the box stands at the end of the caption's line.
  const letters = Math.floor((width - (height < ONE_ROW_HEIGHT ? INSET : 40)) / 6.5);
  return boxView({...box, ...state, caption: shortened(caption, letters), tag, isSingle: isSingle(board, box),
    health: hasMistake ? 'hurt' : state.health,
    about: [title, caption, state.load && `${state.load} busy`, state.status, note, blame]
      .filter(Boolean).join(', '),
    isMarked: Boolean(cause) || line?.components.some(name => isOwn(board, box, name)),
    classes: [isBorrowed && 'borrowed', need && 'unfinished'].filter(Boolean).join(' ')},
  {'key': id, 'data-box': id, 'aria-pressed': board.picked.size > 0 ? board.picked.has(id) : board.selected === id},
  body,
  note && h('text', {'class': hasMistake ? 'bad' : need ? 'need' : reply ? 'reply' : 'kind', 'x': width / 2,
    'y': height + 19, 'text-anchor': 'middle'}, note),
  !isGroup && board.language && outletOf(board.language, part)
    && h('g', {class: 'port', transform: `translate(${width + marginsOf(box.shape).x} ${height / 2})`},
      h('title', {}, 'Drag to another box'), h('circle', {r: 10}), h('path', {d: 'M-4 0h8M0-4v8'})));
}

/** When a call is made, the name of its reply, or what it sends. */
function detailOf({design, flow}: Board, link: Link): string {
  const {as, value} = keysIn(valueAt(design.data, link.path.slice(0, -1)));
  const sent = (flow && design.termsOf(flow).get(textIn(value))?.replace('the ', '')) ?? textIn(value);
  return roleOf(design, link) || (as ? `→ ${textIn(as)}` : sent);
}

/** The link that has closed the loop: the one that was just drawn, or else the one that leads back. */
function closerOf({loop, lastDrawn}: Board): Link | undefined {
  return loop?.find(({from, to}) => from.id === lastDrawn?.from && lastDrawn.targets.includes(to!.id)) ?? loop?.at(-1);
}

/** With the steps open, an arrow belongs to one operation, and has the numbers of its `calls`. */
function strokeOf(board: Board, arrow: Arrow, calls: Link[], route?: Set<Link>): Stroke {
  const {design, playback} = board;
  const {from, to, links} = arrow;
  const recorded = route ? [] : playback.callsOf(from.parts, to.parts);
  const traffic = playback.moment && recorded.length > 0 ? trafficOf(recorded, playback.moment) : undefined;
  const steps = links.filter(link => calls.includes(link)).slice(0, BADGES_MAX);
  const told = steps.length > 0 ? steps : links.filter(link => !route || route.has(link));
  const operations = [...new Set(told.map(link => wordsOf(link.operation)))];
  const isWasted = links.some(link => isUnused(design, link));
  const late = told.filter(link => replyBefore(design, link)).length;
  const timing = late === 0 ? '' : late === told.length ? 'after reply' : 'also after reply';
  const detail = told.length === 1 ? detailOf(board, told[0])
    : told.filter(link => accessOf(link) === 'read').map(link => roleOf(design, link)).find(Boolean) ?? '';
  const about = `${from.id} calls ${[...new Set(links.map(link => link.address))].join(', ')}`;
  const circles = links.some(link => board.loop?.includes(link));
  const closes = links.includes(closerOf(board)!);
  const ends = `${from.id} ${to.id}`;
  return {...arrow, sent: traffic?.sent,
    about: [about, timing, isWasted && 'no step uses the reply', circles && 'part of an endless loop']
      .filter(Boolean).join('; '),
    tone: [traffic?.tone ?? (told.length > 0 ? '' : 'idle'), isWasted && !traffic?.failures && 'unused',
      late > 0 && late === told.length && 'late', circles && 'looping', closes && 'closing'].filter(Boolean).join(' '),
    above: traffic?.rate ?? shortened(operations.length <= BADGES_MAX ? operations.join(', ') : '', LABEL_LETTERS),
    below: (closes ? 'endless loop' : traffic?.failures) || (isWasted ? 'reply unused' : timing)
      || (traffic ? '' : shortened(detail, LABEL_LETTERS)),
    badges: steps.map((link, index) => h('g',
      {class: 'badge', transform: `translate(${22 * index - 11 * steps.length + 11})`},
      h('circle', {r: 10}), h('text', {y: 4.5}, String(calls.indexOf(link) + 1)))),
    attributes: [{'key': ends, 'data-arrow': ends, 'tabindex': 0, 'role': 'button', 'aria-haspopup': 'dialog'},
      {'data-label': ends}]};
}

export function pictureOf(board: Board): ComponentChild {
  const {design, layout} = board;
  const flow = board.showsSteps ? board.flow : undefined;
  const calls = flow ? design.callsOf(flow) : [];
  const route = flow && design.routeOf(flow);
  return [diagramOf(layout.boxes.map(box => partView(board, box)),
    layout.arrows.map(arrow => strokeOf(board, arrow, calls, route))),
  h('g', {}, board.slips.map(slip => slipView(slip, board.picked.has(slip.id))))];
}
