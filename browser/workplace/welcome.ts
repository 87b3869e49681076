// The dialog "Start": a question, a lesson, the whole system or an empty sheet.
import {button, html} from '../report/dom.ts';
import type {Desk} from './desk.ts';
import type {Open} from './sharing.ts';
import {titleOf} from './shelf.ts';
import {byId} from './text.ts';

const WHOLE_SYSTEM = 'whole/slice';
export const EMPTY_SHEET =
  'napkin: 1\nname: My design\n\ncomponents: {}\n\nrun: {seed: 1, duration: 20s, warm_up: 2s}\n';

export function welcome(desk: Desk, open: Open): void {
  const {shelf, contents} = desk;
  const entry = (title: string, name: string, lesson = '') => {
    const choice = button(title, () => open(shelf.shipped(name, lesson)));
    if (shelf.find(name)?.isSolved) choice.append(' ', html('i', {class: 'solved'}, 'solved'));
    return choice;
  };
  byId('some-questions').replaceChildren(...contents.questions.map(one => entry(one.title, `answers/${one.name}`)));
  byId('some-lessons').replaceChildren(...contents.lessons.map(({name, number, title}) =>
    entry(`${number}. ${title.split(':')[0]}`, `lessons/${name}`, name)));
  byId('whole').onclick = () => open(shelf.shipped(WHOLE_SYSTEM));
  byId('blank').onclick = () =>
    open(desk.adopt({name: 'own/design', text: EMPTY_SHEET, seed: '', lesson: '', files: {}}, 'new'));
  byId('resume').textContent = `Go on with "${titleOf(desk.work)}"`;
  byId<HTMLDialogElement>('welcome').showModal();
}
