// Draws an arrow with its likeliest meaning, and offers the others.
import {openMenu} from '../report/outside.ts';
import {notify} from '../workplace/text.ts';
import {mendCalls} from './actions.ts';
import type {Board} from './board.ts';
import type {Design, Part} from './design.ts';
import {Refusal} from './draft.ts';
import type {Arrow} from './layout.ts';
import {fallbacksOf, meaningsOf} from './meanings.ts';
import type {Meaning} from './meanings.ts';
import {meaningsInstead, removeArrow} from './replacing.ts';
import {replyAfter, replyBefore} from './replies.ts';

function meaningsBetween(board: Board, from: Part, targets: Part[]): Meaning[] {
  const {design, language, flow} = board;
  return design.targetsOf(from).filter(to => targets.includes(to))
    .flatMap(to => language ? meaningsOf({design, language, from, to, flow}) : []);
}

/** `before` is the text for which the meanings were made. */
function choose(board: Board, meaning: Meaning, drawn: Omit<NonNullable<Board['drawn']>, 'after' | 'chosen'>): void {
  board.keepPlaces();
  board.flowId = meaning.flow?.id ?? board.flowId;
  const isDone = board.change(draft => {
    draft.text = drawn.before;
    meaning.apply(draft);
    mendCalls(draft, board.language!);
  });
  board.drawn = isDone ? {...drawn, chosen: meaning, after: board.desk.work.text} : undefined;
  board.draw();
}

const isJoined = ({links}: Design, from: Part, targets: Part[]) =>
  links.some(link => link.from === from && targets.includes(link.to!));

/** A menu opens at `anchor` if the user asks for it, if the arrow exists, or if it leads to a whole group. */
export function join(board: Board, from: Part, targets: Part[], anchor: Element, asks = false): void {
  const meanings = meaningsBetween(board, from, targets);
  if (meanings.length === 0) return notify(`${targets[0].name} has no operation that ${from.name} can call.`);
  const drawn = {from: from.id, targets: targets.map(({id}) => id), meanings, before: board.desk.work.text};
  if (meanings.length === 1 || !(asks || targets.length > 1 || isJoined(board.design, from, targets))) {
    return choose(board, meanings[0], drawn);
  }
  openMenu(anchor, `The new arrow from ${from.name} means`, meanings, meaning => choose(board, meaning, drawn));
}

/** The meanings that an older arrow could have in place of its present one. */
function otherMeanings(board: Board, {from, to}: Arrow): Meaning[] {
  const {language, flow} = board;
  if (from.isGroup || !language) return [];
  try {
    return meaningsInstead(board.draft(), {language, flow, from: from.id, targets: to.parts.map(({id}) => id)});
  } catch (error) {
    if (error instanceof Refusal) return [];
    throw error;
  }
}

/** True if the design would stay as it is. */
function isPresent(board: Board, meaning: Meaning): boolean {
  const draft = board.draft();
  try {
    meaning.apply(draft);
  } catch (error) {
    if (error instanceof Refusal) return false;
    throw error;
  }
  return JSON.stringify(draft.design.data) === JSON.stringify(board.design.data);
}

/** Each meaning replaces the present one. A further call has a menu of its own. */
export function offerMeanings(board: Board, arrow: Arrow, anchor: Element): void {
  const {from, to, links} = arrow;
  const {lastDrawn, design} = board;
  const targets = to.parts.map(({id}) => id);
  const isLast = lastDrawn?.from === from.id && targets.some(id => lastDrawn.targets.includes(id));
  const anew = (meanings: Meaning[]) => ({from: from.id, targets, meanings, before: board.desk.work.text});
  const drawn = isLast ? lastDrawn : anew(otherMeanings(board, arrow));
  const entryOf = (meaning: Meaning, among: ReturnType<typeof anew>, isChosen = false) =>
    ({label: `${isChosen ? '✓ ' : ''}${meaning.label}`, act: () => choose(board, meaning, among)});
  const fallbacks = isLast || from.isGroup ? [] : fallbacksOf(design, from.parts[0])
    .filter(({cache, store}) => to.parts.includes(cache) || to.parts.includes(store));
  const takesMore = !from.isGroup && links.some(({path}) => ['call', 'publish'].includes(String(path.at(-1))));
  const addCall = () => join(board, from.parts[0], to.parts, anchor, true);
  const late = links.findLast(link => replyBefore(design, link));
  openMenu(anchor, `${from.title} → ${to.title}: its meaning`, [
    ...drawn.meanings.map(one => entryOf(one, drawn, isLast ? one === lastDrawn.chosen : isPresent(board, one))),
    ...fallbacks.map(one => entryOf(one, anew([one]))),
    ...takesMore ? [{label: 'Add a further call …', act: addCall}] : [],
    ...late ? [{label: 'Reply only after this call', act: () => board.change(draft => replyAfter(draft, late))}] : [],
    {label: 'Show its settings', act: () => board.follow(links[0])},
    {label: 'Remove the arrow', act: () => {
      board.keepPlaces();
      board.change(draft => removeArrow(draft, from.parts.map(({id}) => id), targets));
    }},
  ], ({act}) => act());
}
