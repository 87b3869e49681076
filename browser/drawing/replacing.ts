// Takes an arrow out of the text, or gives it another meaning. The other arrows of its source stay.
import {valueAt} from '../workplace/schema.ts';
import type {Language} from '../workplace/schema.ts';
import {removeLink} from './actions.ts';
import {isWithin} from './design.ts';
import type {Design, Flow, Link} from './design.ts';
import type {Draft} from './draft.ts';
import {isCache, isSecondChoice, meaningsOf} from './meanings.ts';
import type {Meaning} from './meanings.ts';
import {replyBefore} from './replies.ts';
import {keysIn, listIn} from './values.ts';

const linksBetween = ({links}: Design, sources: string[], targets: string[]) =>
  links.filter(({from, to}) => sources.includes(from.id) && to && targets.includes(to.id));

/** Undoes a read behind a cache: the cache and the store each keep their own read. */
function removeCall(draft: Draft, design: Design, link: Link): void {
  const step = link.path.slice(0, -1);
  const missed = keysIn(valueAt(design.data, step)).not_found;
  const callsIn = (key: string, above = step) => design.links.filter(({path}) => isWithin(path, [...above, key]));
  if (link.path.at(-1) !== 'call' || typeof step.at(-1) !== 'number') return removeLink(draft, link);
  if (isCache(link.to) && callsIn('not_found').length > 0) {
    listIn(missed).toReversed().forEach(one => draft.insert(step.slice(0, -1), one, Number(step.at(-1)) + 1));
    return draft.remove(step);
  }
  const outer = step.slice(0, -2);
  const cache = step.at(-2) === 'not_found' && callsIn('call', outer).find(({to}) => isCache(to))?.to;
  const isOnlyRead = cache && cache !== link.to
    && callsIn('not_found', outer).every(one => one === link || one.to === cache);
  if (!isOnlyRead) return removeLink(draft, link);
  if (missed) draft.set([...outer, 'not_found'], missed);
  else draft.remove([...outer, 'not_found']);
}

/** Removes the calls between some parts, by their ids. With `kept`, the call with this index among them stays. */
export function removeArrow(draft: Draft, sources: string[], targets: string[], kept = -1): void {
  // A removal changes the paths of later calls, so the last call comes first.
  for (let index = linksBetween(draft.design, sources, targets).length - 1; index >= 0; --index) {
    const {design} = draft;
    const link = linksBetween(design, sources, targets).at(index);
    if (link && index !== kept) removeCall(draft, design, link);
  }
}

/** An arrow by the ids of its ends. `flow` is the operation that the user looks at. */
interface Ends {
  language: Language;
  from: string;
  targets: string[];
  flow?: Flow;
}

/** The index of the call that only needs another address for this meaning; -1 if none does. */
function indexOfReusable(design: Design, links: Link[], {call, flow}: Meaning): number {
  const fitting = links.filter(link => call && !isSecondChoice(link) && !replyBefore(design, link)
    && (!flow || isWithin(link.path, flow.path))
    && !design.links.some(other => other !== link && isWithin(other.path, link.path.slice(0, -1)) && flow));
  return links.indexOf(fitting.find(({address}) => address === call) ?? fitting[0]);
}

/**
 * The meanings that an arrow would have if it were drawn anew. Each one first removes the present calls. A plain call
 * keeps its place and its settings. This changes `bare`, which must have the present text.
 */
export function meaningsInstead(bare: Draft, {language, from, targets, flow}: Ends): Meaning[] {
  const present = bare.design;
  const links = linksBetween(present, [from], targets);
  removeArrow(bare, [from], targets);
  const {design} = bare;
  const source = design.part(from)!;
  const own = present.flows.filter(({path}) => links.some(link => isWithin(link.path, path)));
  const looked = own.find(({id}) => id === flow?.id) ?? own.at(0);
  return design.targetsOf(source).filter(({id}) => targets.includes(id))
    .flatMap(to => meaningsOf({design, language, from: source, to, flow: looked}))
    .map(meaning => ({...meaning, apply(draft) {
      const kept = indexOfReusable(present, links, meaning);
      if (kept >= 0 && links[kept].address !== meaning.call) draft.set(links[kept].path, meaning.call!);
      removeArrow(draft, [from], targets, kept);
      if (kept < 0) meaning.apply(draft);
    }}));
}
