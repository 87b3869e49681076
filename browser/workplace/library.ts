// The dialog with the user's work, the lessons, the questions, the interviews and all shipped scenarios.
import {button, html} from '../report/dom.ts';
import type {Topic} from './contents.ts';
import type {Desk} from './desk.ts';
import type {Program} from './program.ts';
import type {Open} from './sharing.ts';
import {FIRST_SCENARIO, isChanged, titleOf} from './shelf.ts';
import type {Work} from './shelf.ts';
import {byId} from './text.ts';

interface Entry {
  title: string;
  name: string;
  about: string;
  mark?: string;
  work(): Work;
  /** Only the user's own work can be deleted. */
  id?: string;
}

interface Group {
  title: string;
  entries: Entry[];
}

const ORIGINS = {shipped: 'Your changes', file: 'From a file', link: 'From a link', new: 'Your own'};

export class Library {
  private readonly dialog = byId<HTMLDialogElement>('library');
  private readonly filter = byId<HTMLInputElement>('filter');
  private topics?: Promise<Topic[]>;
  private groups: Group[] = [];
  private chosen = '';

  constructor(private readonly desk: Desk, private readonly program: Program, private readonly open: Open) {
    this.filter.addEventListener('input', () => this.list());
    this.filter.addEventListener('keydown', event => {
      if (event.key !== 'Enter') return;
      event.preventDefault();
      byId('entries').querySelector('button')?.click();
    });
    byId('new').addEventListener('click', () => void this.begin());
  }

  /** Shows the group with this title; without one, the user's work or the first topic. */
  async show(title = ''): Promise<void> {
    this.desk.save();
    const topics = await (this.topics ??= this.program.json<Topic[]>('--page', 'topics'));
    this.groups = this.groupsOf(topics);
    this.chosen = title || (this.groups[0].title === 'Lessons' ? topics[0].title : this.groups[0].title);
    this.filter.value = '';
    byId('groups').replaceChildren(...this.groups.map(group => button(group.title, () => {
      this.chosen = group.title;
      this.filter.value = '';
      this.list();
    })));
    this.list();
    if (!this.dialog.open) this.dialog.showModal();
    this.filter.focus();
  }

  private groupsOf(topics: Topic[]): Group[] {
    const {shelf, contents} = this.desk;
    const described = new Map(topics.flatMap(topic => topic.scenarios).map(one => [one.name, one.about]));
    const shipped = (title: string, name: string, lesson = ''): Entry => {
      const kept = shelf.find(name);
      const mark = kept?.isSolved ? 'solved' : kept && isChanged(kept) ? 'changed' : undefined;
      return {title, name, about: described.get(name) ?? '', mark, work: () => shelf.shipped(name, lesson)};
    };
    const own = shelf.all().filter(work => work.origin !== 'shipped' || isChanged(work)).map(work => ({
      title: titleOf(work),
      name: work.name,
      about: `${ORIGINS[work.origin]}, ${new Date(work.savedAt).toLocaleString()}`,
      work: () => work,
      id: work.id,
    }));
    return [
      {title: 'Your work', entries: own},
      {title: 'Lessons', entries: contents.lessons.map(({name, number, title}) =>
        shipped(`${number}. ${title}`, `lessons/${name}`, name))},
      {title: 'Questions', entries: contents.questions.map(({name, title, about}) =>
        ({...shipped(title, `answers/${name}`), about}))},
      {title: 'Worked interviews', entries: contents.interviews.map(({name, title}) =>
        shipped(title, `applications/${name}`, name))},
      ...topics.map(({title, scenarios}) => ({title, entries: scenarios
        .filter(({name}) => !name.startsWith('lessons/')).map(one => shipped(one.title || one.name, one.name))})),
    ].filter(group => group.entries.length > 0);
  }

  private list(): void {
    const words = this.filter.value.toLowerCase().split(/\s+/).filter(Boolean);
    const fits = ({title, name, about}: Entry) =>
      words.every(word => `${title} ${name} ${about}`.toLowerCase().includes(word));
    const found = this.groups
      .filter(group => words.length > 0 || group.title === this.chosen)
      .map(({title, entries}) => ({title, entries: entries.filter(fits)}))
      .filter(group => group.entries.length > 0);
    for (const group of byId('groups').children) {
      group.setAttribute('aria-current', String(words.length === 0 && group.textContent === this.chosen));
    }
    byId('entries').replaceChildren(...found.flatMap(({title, entries}) =>
      [html('h3', {}, title), html('ul', {}, ...entries.map(entry => this.item(entry)))]));
    if (found.length === 0) byId('entries').append(html('p', {class: 'faint'}, 'No scenario has all these words.'));
    byId('entries').scrollTop = 0;
  }

  private item({title, name, about, mark, work, id}: Entry): HTMLElement {
    const card = button('', () => this.open(work()), {'class': 'card', 'data-name': name});
    card.append(html('b', {}, title), mark ? html('i', {class: mark}, mark) : '', html('code', {}, name),
      html('span', {}, about));
    const remove = () => {
      if (!confirm(`Delete your work on "${title}"? This cannot be undone.`)) return;
      const {shelf} = this.desk;
      shelf.remove(id!);
      if (id === this.desk.work.id) this.open(shelf.shipped(FIRST_SCENARIO));
      void this.show();
    };
    return html('li', {}, card, id && button('Delete', remove, {'class': 'plain', 'aria-label': `Delete ${title}`}));
  }

  /** Opens the scenario that `napkin init` writes. */
  private async begin(): Promise<void> {
    const outcome = await this.program.run({words: ['init', 'design']});
    const text = outcome!.files['design.yaml'].replace(/^(#.*\n)*/, '');
    this.open(this.desk.adopt({name: 'own/design', text, seed: '', lesson: '', files: {}}, 'new'));
  }
}
