// The questions of the tab "Capacity", each with the options of `napkin plan` that fit a design.
import type {Design} from '../drawing/design.ts';
import {keysIn, listIn, textIn, written} from '../drawing/values.ts';
import {shapeOf} from '../report/shapes.ts';
import type {Language} from './schema.ts';

export interface PlanQuestion {
  /** Stands before the choices. */
  label: string;
  about: string;
  /** For a design without choices. */
  lack?: string;
  choices(design: Design, language?: Language): [label: string, options: string[]][];
}

/** For a store that does not state its size. */
const ROWS = ['100M', '1M', '1000M'];

const load: PlanQuestion = {
  label: 'Find the largest',
  about: 'napkin runs the scenario with more and more load. It finds the largest load at which the objectives hold, '
    + 'and the part that limits it.',
  choices({data}) {
    const names = Object.entries(keysIn(data.params)).filter(([, value]) => /^\d/.test(textIn(value)));
    const all = [...new Set(['load', ...names.map(([name]) => name)])]
      .map((name): [string, string[]] => [name, [`--max=${name}`]]);
    return listIn(data.timeline).length === 0 ? all
      : all.toSpliced(1, 0, ['load, without the events', ['--max=load', '--set=timeline=[]']]);
  },
};

const margins: PlanQuestion = {
  label: 'Find the margins',
  about: 'napkin makes each guess worse, such as the load or a CPU time, until an objective is missed. It tells which '
    + 'one to measure first.',
  choices: ({data}) => listIn(data.timeline).length === 0 ? [['of all guesses', ['--margins']]]
    : [['with the events', ['--margins']], ['without the events', ['--margins', '--set=timeline=[]']]],
};

const failure: PlanQuestion = {
  label: 'Try the loss of',
  about: 'napkin kills one part after the other, and tells whether service returns, and after how long.',
  lack: 'This design has no servers yet.',
  choices({parts, data}, language) {
    const names = parts.filter(({holder, kind, path}) => !holder && shapeOf(kind) !== 'people'
      && language?.keys(data, path).some(({name}) => name === 'cores')).map(({id}) => id);
    const regions = Object.values(keysIn(data.regions));
    return [...names.length > 1 ? [['any one server', `any 1 of ${names.join(', ')}`]] : [],
      ...names.map(name => [`a server of ${name}`, `any 1 of ${name}`]),
      ...regions.some(one => (keysIn(one).zones ?? '1') !== '1') ? [['a zone', 'any 1 of zone']] : [],
      ...regions.length > 1 ? [['a region', 'any region']] : []].map(([label, lost]) => [label, [`--survive=${lost}`]]);
  },
};

const move: PlanQuestion = {
  label: 'Plan',
  about: 'napkin simulates a part of the move under load. It tells how long all of it takes, and what users notice.',
  lack: 'A move needs a store with rows, such as sql.',
  choices(design, language) {
    const {parts, data} = design;
    const isWritten = listIn(data.timeline).map(keysIn).some(({do: action, add, remove, disk_lost: isLost}) =>
      textIn(action).endsWith('.reshard') || isLost || keysIn(remove).nodes
      || shapeOf(design.part(textIn(keysIn(add).to))?.kind ?? '') === 'cylinder');
    const stores = parts.filter(({path}) => language?.keys(data, path).some(({name}) => name === 'row_bytes'));
    const growths = stores.flatMap(({id, keys, path}): [string, string[]][] => {
      const shards = String(2 * (Number(design.withParameter(textIn(keys.shards))) || 1));
      const options = ['--move', `--set=timeline=${written([{at: '5s', do: `${id}.reshard`, with: {shards}}])}`];
      return keys.rows ?? keys.tables ? [[`${shards} shards for ${id}`, options]] : ROWS.map(rows =>
        [`${shards} shards for ${id}, with ${rows} rows`, [...options, `--set=${path.join('.')}.rows=${rows}`]]);
    });
    return isWritten ? [['the move of the timeline', ['--move']], ...growths] : growths;
  },
};

/** By the ids of their buttons. */
export const PLAN_QUESTIONS = {'ask-load': load, 'ask-margins': margins, 'ask-failure': failure, 'ask-move': move};
