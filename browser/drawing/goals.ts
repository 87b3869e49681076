// The objectives, the timeline and the setup of the scenario, as cards below the picture.
import {h} from 'preact';
import type {ComponentChild} from 'preact';
import {withUnit} from '../report/units.ts';
import {SIGNS} from '../workplace/result.ts';
import {valueAt} from '../workplace/schema.ts';
import type {Path} from '../workplace/schema.ts';
import type {Board} from './board.ts';
import {Field, menu, press, remover} from './controls.ts';
import type {Choice} from './controls.ts';
import {keysIn, listIn, shown, textIn} from './values.ts';
import type {Value} from './values.ts';

const withSeconds = (text: string) => /^[\d.]+$/.test(text) ? `${text}s` : text;

function card(id: string, summary: ComponentChild, ...content: ComponentChild[]): ComponentChild {
  return h('details', {id, key: id, class: 'note-card', name: 'menus'},
    h('summary', {}, summary), h('div', {}, content));
}

/** The names under which the results list the requests of the clients. */
function measuredOperations({design}: Board): string[] {
  return [...new Set(design.parts.filter(({keys}) => keys.arrivals ?? keys.users).flatMap(({keys}) =>
    [{call: keys.calls}, ...listIn(keys.requests).map(keysIn)] as {call?: unknown, as?: unknown}[])
    .map(({call, as}) => textIn(as) || design.withParameter(textIn(call)).split('.').at(-1)!).filter(Boolean))];
}

function objectivesView(board: Board): ComponentChild {
  const written = listIn(board.design.data.expect);
  const judged = board.playback.run?.result?.expectations ?? [];
  const add = (text: string): Choice => [text, () => board.change(draft => draft.insert(['expect'], text))];
  const operations = measuredOperations(board);
  const rows = written.map((objective, index) => {
    // A parameter may stand for several objectives.
    const result = judged.find(({text}) => text === objective) ?? (judged.length === written.length && judged[index]);
    const [sign, tone, word] = SIGNS[result ? result.verdict : ''] ?? [];
    return h('div', {class: 'row', key: index},
      sign && h('b', {'class': tone, 'role': 'img', 'aria-label': word}, sign),
      h(Field, {label: `Objective ${index + 1}`, value: shown(objective),
        write: text => board.write(['expect', index], text || undefined)}),
      result && result.value !== null && h('span', {class: tone}, withUnit(result.value, result.unit)),
      remover(shown(objective), () => board.write(['expect', index])));
  });
  const met = judged.filter(({verdict}) => verdict === 'met').length;
  // A run adds an objective of its own to an overloaded scenario.
  const count = judged.length > 0 && written.length > 0 ? `${met} of ${judged.length} met` : written.length;
  return card('objectives', `Objectives: ${count}`, rows,
    operations.length === 0 ? h('p', {class: 'faint'}, 'An objective needs clients with an arrow.')
      : menu('+ objective', 'Add an objective', {Latency: operations.map(name => add(`p99(${name}) < 100ms`)),
        Errors: operations.map(name => add(`error_rate(${name}) < 1%`))}));
}

function timelineView(board: Board): ComponentChild {
  const events = listIn(board.design.data.timeline).map(keysIn);
  return card('timeline', `Events: ${events.length}`, events.map((event, index) => {
    const words = Object.entries(event).filter(([key]) => key !== 'at').map(([key, one]) => `${key} ${shown(one)}`);
    return h('div', {class: 'row', key: index},
      event.at && h(Field, {label: `Time of event ${index + 1}`, value: shown(event.at),
        write: text => board.write(['timeline', index, 'at'], withSeconds(text || '0'))}),
      h('p', {}, words.join(', ')), remover(words[0], () => board.write(['timeline', index])));
  }), h('p', {class: 'faint'}, 'After a run, click a box or a server to break it at the time of the player. ',
    events.length > 0 && press('Show the YAML', () => board.showText(['timeline']), {class: 'link'})));
}

/** A scenario without regions gets one with its first zones. */
function setupView(board: Board): ComponentChild {
  const {data} = board.design;
  const regions = Object.keys(keysIn(data.regions));
  const row = (label: string, path: Path, placeholder: string, complete = (text: string) => text) =>
    h('div', {class: 'setting', key: label}, h('b', {}, label), h(Field, {label, placeholder,
      value: shown(valueAt(data, path) as Value), write: text => board.write(path, complete(text) || undefined)}));
  return card('setup', 'Setup', row('Duration of the run', ['run', 'duration'], 'default', withSeconds),
    (regions.length > 0 ? regions : ['main']).map(name =>
      row(regions.length > 1 ? `Zones of ${name}` : 'Zones', ['regions', name, 'zones'], '1')),
    h('p', {class: 'faint'}, 'The servers of each box are spread over the zones.'));
}

/** Nothing for an answer, because its question owns them all. */
export function goalsOf(board: Board): ComponentChild {
  return !board.design.data.answers && board.design.parts.length > 0
    && [objectivesView(board), timelineView(board), setupView(board)];
}
