// The steps of one operation below the drawing. A call has the number of its arrow.
import {h} from 'preact';
import type {ComponentChild} from 'preact';
import {shapeOf} from '../report/shapes.ts';
import {valueAt} from '../workplace/schema.ts';
import type {Path} from '../workplace/schema.ts';
import {addQueue, addStep, freeName} from './actions.ts';
import type {Board} from './board.ts';
import {menu, press} from './controls.ts';
import type {Choice} from './controls.ts';
import {isWithin} from './design.ts';
import type {Flow} from './design.ts';
import {BLOCKS, namesIn, sentenceOf} from './sentences.ts';
import {isKeys, keysIn, listIn, shown, textIn, wordsOf} from './values.ts';
import type {Keys, Value} from './values.ts';

const FLOW_BUTTONS_MAX = 5;

function newSteps(board: Board, flow: Flow, list: Path): Record<string, Choice[]> {
  const names = ['key', 'value', ...namesIn(flow)].filter(name => name !== 'item');
  const last = names.at(-1)!;
  const choices = (steps: [string, Keys][]) =>
    steps.map(([label, step]): Choice => [label, () => board.change(draft => addStep(draft, list, step))]);
  if (list.at(-1) === 'branch') {
    return {Ways: [['a way', () => board.change(draft => draft.insert(list, {when: `${last} < 10`, steps: []}, 0))]]};
  }
  return {
    Call: choices(board.addressesFor(flow.part).map(call => [call, {call}])),
    Patterns: choices([
      ['for each', {for_each_of: last, steps: []}], ['for each number', {for_each: '10', steps: []}],
      ['in parallel', {parallel: []}],
      ['if', {branch: [{when: `${last} < 100`, steps: []}, {steps: []}]}], ['after the reply', {respond: 'ok'}],
      ['merge two lists', {return: 'ok', keys: names.slice(-2), first: '10'}]]),
    Other: choices([['compute', {work: '1ms'}], ['wait', {wait: '10ms'}], ['reply', {return: 'ok'}]]),
  };
}

function changesOf(board: Board, flow: Flow, step: Keys, path: Path): Record<string, Choice[]> {
  const [list, index] = [path.slice(0, -1), Number(path.at(-1))];
  const names = namesIn(flow);
  const last = names.at(-1) ?? 'value';
  const [sends, replies] = [step.call ?? step.publish, step.return ?? step.respond];
  const reply = freeName(textIn(step.call).split('.').at(-1)!, names);
  const link = board.design.links.find(one => isWithin(one.path, [...path, 'call']));
  const details: [fits: unknown, label: string, key: string, value: Value][] = [
    [step.call, 'a name for the reply', 'as', reply], [sends, 'another key', 'key', last],
    [step.call, 'many keys', 'keys', last], [sends ?? replies, 'a value', 'value', last],
    [sends, 'another user', 'user', last], [step.call ?? step.keys, 'a limit of items', 'first', '10'],
    [step.call, 'on a miss', 'not_found', []], [step.call, 'on a failure', 'otherwise', [{return: 'unavailable'}]],
    [step.call, 'on a conflict', 'on', {conflict: [{return: 'conflict'}]}],
    [step.call && !step.otherwise, 'go on after a failure', 'ignore_failure', 'true'],
    [link?.operation === 'transaction', 'a change with a condition', 'changes',
      [{key: 'key', value: 'value', if_version: '0'}]],
    [step.call, 'retry', 'retry', {retries: '3'}], [step.call, 'a timeout', 'timeout', '100ms'],
    [step.for_each ?? step.for_each_of, 'several at once', 'at_once', '3']];
  const queue = board.kinds.offered(board.design).find(({name}) => shapeOf(name) === 'pipe')?.name;
  const table = Object.keys(keysIn(link?.to?.keys.tables)).at(1);
  const moves: [unknown, ...Choice][] = [
    [step.changes, 'a further change', () => board.change(draft =>
      draft.insert([...path, 'changes'], {...table && {table}, key: 'key', value: 'value'}))],
    [queue && link?.to && !link.to.holder && !step.as && !step.keys, 'through a queue',
      () => board.change(draft => addQueue(draft, board.design, queue!, link!))],
    [index > 0, 'move up', () => board.change(draft => draft.swap(list, index - 1))],
    [valueAt(board.design.data, [...list, index + 1]), 'move down', () => board.change(one => one.swap(list, index))],
    [true, 'remove', () => board.write(path)]];
  return {
    'Add': details.filter(([fits, , key]) => fits && !(key in step))
      .map(([, label, key, value]) => [label, () => board.write([...path, key], value)]),
    'Leave out': Object.keys(step).slice(1).filter(key => key !== 'steps').map(key =>
      [`without ${details.find(one => one[2] === key)?.[1] ?? wordsOf(key)}`, () => board.write([...path, key])]),
    'This step': moves.filter(([fits]) => fits).map(([, ...choice]) => choice),
  };
}

function stepView(board: Board, flow: Flow, step: Keys, path: Path): ComponentChild {
  const number = 1 + board.design.callsOf(flow)
    .findIndex(link => link.path.length === path.length + 1 && isWithin(link.path, path));
  const headings: Record<string, string> = {not_found: 'On a miss', otherwise: 'On a failure'};
  const blocks = Object.keys(step).filter(key => BLOCKS.includes(key)).flatMap((key): [string, Path][] => key === 'on'
    ? Object.keys(keysIn(step.on)).map(result => [`On ${wordsOf(result)}`, [...path, key, result]])
    : [[headings[key], [...path, key]]]);
  return h('li', {},
    h('div', {'class': 'sentence', 'data-step': path.slice(flow.path.length).join('.')},
      h('b', {class: number > 0 ? 'number' : 'dot'}, number || ''),
      h('div', {}, sentenceOf(board, flow, step, path),
        menu('⋯', 'Change this step', changesOf(board, flow, step, path)))),
    blocks.map(([heading, list]) =>
      h('div', {class: 'block'}, heading && h('i', {}, heading), listView(board, flow, list))));
}

function listView(board: Board, flow: Flow, list: Path): ComponentChild {
  const steps = valueAt(board.design.data, list) as Value;
  const inText = (value: Value, path: Path) =>
    h('li', {}, press(`${shown(value)}: only in the YAML`, () => board.showText(path), {class: 'link'}));
  if (steps && !Array.isArray(steps)) return h('ol', {}, inText(steps, list));
  return h('ol', {},
    listIn(steps).map((step, index) =>
      isKeys(step) ? stepView(board, flow, step, [...list, index]) : inText(step, [...list, index])),
    h('li', {'key': 'add', 'data-list': list.slice(flow.path.length).join('.')},
      menu(list.at(-1) === 'branch' ? '+ way' : '+ step', 'Add a step', newSteps(board, flow, list))));
}

export function stepsOf(board: Board): ComponentChild {
  const {flow, design: {flows, question}} = board;
  if (!flow) return h('p', {class: 'faint'}, 'The steps of a service appear here. Each call is a numbered arrow.');
  const labelOf = ({id, name}: Flow) => flows.filter(one => one.name === name).length > 1 ? id : name;
  const about = textIn(valueAt(question, ['operations', flow.name, 'about']));
  return [
    h('div', {'class': 'paths', 'role': 'group', 'aria-label': 'Operations'}, h('h2', {}, 'Step by step'),
      flows.length > FLOW_BUTTONS_MAX
        ? h('select', {'aria-label': 'Operation', 'value': flow.id,
          'onChange': (event: Event) => board.showFlow((event.target as HTMLSelectElement).value)},
        flows.map(({id}) => h('option', {value: id}, id)))
        : flows.map(one => press(labelOf(one), () => board.showFlow(one.id), {'aria-pressed': one === flow})),
      h('span', {class: 'faint'}, `in ${flow.part.id}`)),
    about && h('p', {class: 'faint'}, about),
    h('div', {key: flow.id}, listView(board, flow, flow.path)),
  ];
}
