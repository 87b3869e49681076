// One request to a store with quorums: the copies of its key, and which of them had answered at its reply.
import {REPLIES, type Component, type Quorum} from './data';
import {html} from './dom';
import {isOut, nameWithin, type Moment} from './moment';
import {counted, listed} from './units';

/** The owners in their order, then the stand-ins. */
export function copiesOf(component: Component, moment: Moment, {copies}: Quorum) {
  return copies.map(([name, state, isOwner]) => {
    const address = component.names[name];
    return {address, isOwner, name: nameWithin(component, address), reply: REPLIES[state],
      tone: `is-${REPLIES[state].replaceAll(' ', '-')}`, condition: moment.conditionAt(component, address)};
  });
}

export function quorumView(component: Component, moment: Moment): HTMLElement | null {
  const {quorum} = moment.inside(component);
  if (!quorum) return null;
  const {n, r, w, write, met} = quorum;
  const copies = copiesOf(component, moment, quorum);
  const answered = copies.filter(({reply}) => reply === 'answered').map(({name}) => name);
  const number = (letter: string, value: number, words: string) =>
    html('li', {}, html('b', {}, `${letter} = ${value}`), words);
  return html('div', {class: 'view half quorum'},
    html('h4', {}, 'Quorum', html('small', {}, 'A recent request, at the moment of its reply.')),
    html('ul', {class: 'numbers'}, number('N', n, `${n === 1 ? 'copy' : 'copies'} of a key`),
      number('R', r, 'must answer a read'), number('W', w, 'must confirm a write')),
    html('p', {}, `This ${write ? 'write' : 'read'} needed ${counted(write ? w : r, 'answer')}. `,
      `${listed(answered) || 'No node'} answered. `,
      html('b', {class: met ? '' : 'bad'}, `The quorum was ${met ? 'met' : 'missed'}.`)),
    html('ul', {class: 'copies'}, ...copies.map(({address, name, isOwner, reply, tone, condition}) =>
      html('li', {class: tone, 'data-address': address}, html('b', {}, name),
        html('small', {}, `${isOwner ? 'owner' : 'stand-in'}${isOut(condition) ? `, now ${condition}` : ''}`),
        html('span', {class: 'role'}, reply)))));
}
