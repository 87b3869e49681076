// The keys of a box as controls. Their explanations, choices and defaults are those of the schema.
import {h} from 'preact';
import type {ComponentChild} from 'preact';
import {useState} from 'preact/hooks';
import {valueAt} from '../workplace/schema.ts';
import type {Explained, Path} from '../workplace/schema.ts';
import type {Board} from './board.ts';
import {Field, Word, press} from './controls.ts';
import {isWithin} from './design.ts';
import type {Part} from './design.ts';
import {wordsOf} from './picture.ts';
import {isKeys, keysIn, listIn, shown, typed} from './values.ts';
import type {Value} from './values.ts';

/** The keys that an interview asks about come first, in whichever kind has them. */
const MAIN_KEYS = ['arrivals', 'shards', 'nodes', 'brokers', 'partitions', 'servers', 'replicas', 'n', 'r', 'w',
  'copies', 'replication', 'ttl', 'cores', 'like', 'workers', 'in_order', 'attempts'];
const DRAWN_KEYS = ['kind', 'on', 'holds'];
const BUTTONS_MAX = 4;

function settingView(board: Board, part: Part, path: Path, key: Explained): ComponentChild {
  const {data, question} = board.design;
  const value = valueAt(data, path) as Value | undefined;
  const ofQuestion = valueAt(question, ['kinds', part.kind, 'defaults', ...path.slice(part.path.length)]) as Value;
  // The schema does not know the values of a product.
  const usual = shown(ofQuestion) || (part.keys.like ? undefined : key.default);
  const words = (key.name === 'like' ? board.desk.contents.products.filter(({kind}) => kind === part.kind)
    : board.language!.choices(data, path)).map(({name}) => name);
  const [only, ...others] = isKeys(value) ? Object.entries(value) : [];
  const inner = others.length === 0 && typeof only?.[1] === 'string' ? only : undefined;
  const entry = {label: wordsOf(key.name), value: shown(inner?.[1] ?? value),
    write: (text: string) => board.write(inner && text ? [...path, inner[0]] : path, typed(text))};
  const hasButtons = key.name !== 'like' && words.length > 0 && words.length <= BUTTONS_MAX
    && (!value || words.includes(entry.value));
  const about = key.about.split('; elsewhere called')[0];
  return h('div', {key: key.name, class: hasButtons || entry.value.length > 14 ? 'setting wide' : 'setting'},
    h('div', {title: about}, h('b', {}, entry.label, inner && ` (${inner[0]})`),
      h('small', {}, hasButtons ? about : about.split(';')[0])),
    hasButtons ? h('div', {'class': 'choices', 'role': 'group', 'aria-label': entry.label}, words.map(word =>
      press(wordsOf(word), () => entry.write(word), {'aria-pressed': word === (value ?? usual)})))
      : words.length > 0 ? h(Word, {...entry, words: ['', ...words]})
        : h(Field, {...entry, placeholder: usual ?? 'default'}));
}

/** The settings of the map at `path`: a part, or one of its calls. */
export function Settings({board, part, path}: {board: Board, part: Part, path: Path}): ComponentChild {
  const {data, question, links} = board.design;
  const present = keysIn(valueAt(data, path));
  // While all keys are shown, a key keeps its place, and with it the focus.
  const [pinned, setPinned] = useState<string[]>();
  const written = pinned ?? Object.keys(present);
  const fixed = [...listIn(question.reserved), ...Object.keys(keysIn(valueAt(question, ['kinds', part.kind, 'sets'])))];
  const all = board.language?.keys(data, path) ?? [];
  const meant = ({about}: Explained) => about.match(/^another name for (\w+)/)?.[1];
  const replaced = all.filter(({name}) => name in present).map(meant);
  const keys = all.filter(key => !DRAWN_KEYS.includes(key.name)
    && !links.some(link => isWithin(link.path, [...path, key.name]))
    && (key.name in present || !(meant(key) || fixed.includes(key.name) || replaced.includes(key.name))));
  const hasProducts = board.desk.contents.products.some(({kind}) => kind === part.kind);
  const first = [...new Set([...part.holder ? ['ttl'] : MAIN_KEYS.filter(name => name !== 'like' || hasProducts),
    ...written, ...keys.filter(key => key.isRequired).map(({name}) => name)])]
    .flatMap(name => keys.find(key => key.name === name) ?? []);
  const rest = keys.filter(key => !first.includes(key));
  const view = (key: Explained) => settingView(board, part, [...path, key.name], key);
  return [first.map(view),
    rest.length > 0 && press(`${pinned ? '▾' : '▸'} ${rest.length} other settings`,
      () => setPinned(pinned ? undefined : written), {'class': 'plain', 'aria-expanded': Boolean(pinned)}),
    pinned && rest.map(view)];
}
