// The panel of the chosen box: its settings, its arrows and its figures.
import {h} from 'preact';
import type {ComponentChild} from 'preact';
import {byId} from '../workplace/text.ts';
import {FIRST_OPERATION, changeKind, firstSteps, freeName, movePart, outletOf, removeLink, renameFlow, renamePart}
  from './actions.ts';
import {join} from './arrows.ts';
import type {Board} from './board.ts';
import {Field, Word, menu, press, remover} from './controls.ts';
import type {Choice} from './controls.ts';
import {USERS, isWithin} from './design.ts';
import type {Part} from './design.ts';
import {Settings} from './settings.ts';
import {keysIn, shown} from './values.ts';

function operationsView(board: Board, part: Part): ComponentChild {
  const {design} = board;
  const flows = design.flows.filter(flow => flow.part === part);
  const add = () => board.write([...part.path, 'on', freeName(FIRST_OPERATION, flows.map(({name}) => name))],
    firstSteps(design));
  return [h('h3', {}, 'Operations'), flows.map(flow => h('div', {class: 'row'},
    h(Field, {label: 'Name of the operation', value: flow.name,
      write: name => board.change(draft => renameFlow(draft, design, flow, name))}),
    press('Steps', () => board.showFlow(flow.id), {class: 'link'}), remover(flow.name, () => board.write(flow.path)))),
  press('+ operation', add, {class: 'plain'})];
}

/** The steps show the arrows of an operation. */
function arrowsView(board: Board, part: Part): ComponentChild {
  const {links, parts} = board.design;
  const own = links.filter(link => link.from === part && !isWithin(link.path, [...part.path, 'on']));
  return [h('h3', {}, 'Arrows'), own.map(link => h('div', {'class': 'call', 'data-call': link.address},
    h('div', {class: 'row'}, '→',
      h(Word, {label: 'Target', value: link.address, write: address => board.write(link.path, address),
        words: part.id === USERS ? parts.filter(one => one.path.length === 2).map(({id}) => id)
          : board.addressesFor(part)}),
      remover(`the arrow to ${link.address}`, () => board.change(draft => removeLink(draft, link)))),
    link.path.at(-1) === 'call' && h(Settings, {board, part, path: link.path.slice(0, -1)}))),
  menu('+ arrow', 'Draw an arrow', {To: board.design.targetsOf(part).map((to): Choice =>
    [to.id, () => join(board, part, [to], document.activeElement ?? byId('inspector'), true)])})];
}

function placeView(board: Board, part: Part): ComponentChild {
  const move = (holder?: Part) => () => board.change(draft => movePart(draft, part, holder),
    [holder?.id ?? part.group, part.name].filter(Boolean).join('.'));
  if (part.holder) {
    return h('p', {}, `It lives in the memory of each server of ${part.holder.name}. `,
      press('Give it its own servers', move(), {class: 'link'}));
  }
  const holders = board.design.parts.filter(one => one.keys.on && one.group === part.group && board.language
    ?.choices(board.design.data, [...one.path, 'holds', part.name, 'kind']).some(({name}) => name === part.kind));
  return !part.keys.on && holders.length > 0
    && menu('Move into …', 'Move into', {'The servers of': holders.map(one => [one.id, move(one)])});
}

function givenView(board: Board, part: Part): ComponentChild {
  const {operations, offers} = board.design.question;
  const rows = part.id === USERS ? Object.entries(keysIn(operations))
    : Object.entries(keysIn(offers)).filter(([name]) => name.startsWith(`${part.id}.`));
  return [h('p', {class: 'faint'}, 'This part belongs to the question.'),
    rows.map(([name, about]) => h('p', {}, h('b', {}, name), ` ${shown(keysIn(about).about ?? about)}`))];
}

function ownView(board: Board, part: Part): ComponentChild {
  const {language} = board;
  const kinds = board.kinds.offered(board.design);
  const lines = board.figures.linesOf(part);
  return [
    h('p', {class: 'faint'}, kinds.find(({name}) => name === part.kind)?.about),
    part.isInherited && h('p', {}, 'It comes from another file. Your changes go into this one.'),
    part.holder && placeView(board, part),
    h('div', {class: 'setting'}, h('b', {}, 'kind'), h(Word, {label: 'Kind', value: part.kind,
      words: kinds.map(({name}) => name),
      write: kind => language && board.change(draft => changeKind(draft, language, part, kind))})),
    h('div', {class: 'own'}, h(Settings, {board, part, path: part.path})),
    h('div', {id: 'played-load'}),
    h('div', {}, lines.length > 0 && h('h3', {}, 'On the napkin'),
      lines.map(([formula, result]) => h('p', {class: 'sum'}, `${formula} = `, h('b', {}, result)))),
  ];
}

export function inspectorOf(board: Board, part: Part): ComponentChild {
  const isOwn = part.path.length > 0;
  const outlet = board.language && outletOf(board.language, part);
  const rename = (name: string) => board.change(draft => renamePart(draft, board.design, part, name),
    part.id.slice(0, -part.name.length) + name);
  return h('div', {key: board.selections},
    h('div', {class: 'row top'},
      isOwn ? h(Field, {label: 'Name', value: part.name, write: rename}) : h('h2', {}, part.name),
      press('Close', () => board.close(), {class: 'plain'})),
    h('div', {id: 'at-moment'}), isOwn ? ownView(board, part) : givenView(board, part),
    outlet === 'on' && operationsView(board, part), outlet && arrowsView(board, part),
    isOwn && h('div', {class: 'row end'},
      press('Show its YAML', () => board.showText(part.path)), press('Help', () => board.onHelp(part.kind)),
      press('Remove', () => board.remove([part.id])), !part.holder && placeView(board, part)));
}
