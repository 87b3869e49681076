// The desk holds the work that is open. It saves each change, and tells the other parts of the page about it.
import type {Contents} from './contents.ts';
import type {Editor} from './editor.ts';
import {dataOf} from './place.ts';
import type {Command, Files} from './program.ts';
import {childOf} from './schema.ts';
import type {Attempt, Shelf, Start, Work} from './shelf.ts';
import {byId, notify} from './text.ts';

const ATTEMPTS_MAX = 12;
const SAVE_AFTER_MILLISECONDS = 300;

export class Desk {
  work!: Work;
  private readonly listeners = {open: [] as (() => void)[], edit: [] as (() => void)[]};
  private readonly seed = byId<HTMLInputElement>('seed');
  private saving?: number;
  private hasWarned = false;

  constructor(readonly editor: Editor, readonly shelf: Shelf, readonly contents: Contents) {
    editor.onEdit = () => this.noteEdit();
    this.seed.addEventListener('input', () => this.noteEdit());
    addEventListener('pagehide', () => this.saveIfDue());
    document.addEventListener('visibilitychange', () => this.saveIfDue());
    shelf.onSavedElsewhere(work => {
      if (work.id !== this.work.id || this.saving !== undefined) return;
      this.load(work);
      this.listeners.edit.forEach(listen => listen());
    });
  }

  /** `edit` also follows each `open`. */
  on(event: 'open' | 'edit', listen: () => void): void {
    this.listeners[event].push(listen);
  }

  open(work: Work): void {
    // `work` may have left the shelf before the last change was saved.
    const isOpen = this.saving !== undefined && work.id === this.work.id;
    this.saveIfDue();
    this.load(isOpen ? {...this.work, lesson: work.lesson} : work);
    this.shelf.setCurrent(work.id);
    this.save();
    [...this.listeners.open, ...this.listeners.edit].forEach(listen => listen());
  }

  /** A work with exactly this start. The shelf must know the last edit, or it would offer the edited work. */
  adopt(start: Start, origin: Work['origin']): Work {
    this.saveIfDue();
    return this.shelf.adopt(start, origin);
  }

  save(): void {
    clearTimeout(this.saving);
    this.saving = undefined;
    this.work.editor = this.editor.state;
    if (this.shelf.save(this.work) || this.hasWarned) return;
    this.hasWarned = true;
    notify('This browser does not keep your work: its storage is full or switched off. Save it as a file.');
  }

  /** Remembers a judged text. The same text again only gets its new verdict. */
  noteAttempt(attempt: Omit<Attempt, 'number'>): void {
    const last = this.work.attempts.at(-1);
    if (last?.text === attempt.text) Object.assign(last, attempt);
    else this.work.attempts = [...this.work.attempts, {number: (last?.number ?? 0) + 1, ...attempt}];
    this.work.attempts = this.work.attempts.slice(-ATTEMPTS_MAX);
    this.save();
  }

  /** Returns to an attempt. Undo brings the present text back. */
  restore({text, seed = this.work.seed}: Attempt): void {
    this.seed.value = seed;
    this.editor.replace(text);
    this.noteEdit();
  }

  /** The name or file of the question that the text answers; empty for a scenario. */
  get question(): string {
    const name = this.work.text.includes('answers') && childOf(dataOf(this.work.text), 'answers');
    return typeof name === 'string' ? name : '';
  }

  /** The name of the scenario in its folder: "failover.yaml". */
  get fileName(): string {
    return `${this.work.name.split('/').at(-1)}.yaml`;
  }

  /** The shipped files, with those of the user. */
  get files(): Files {
    return {...this.contents.files, ...this.work.files, [`${this.work.name}.yaml`]: this.work.text};
  }

  /** Differs if a run could have another result. */
  get version(): string {
    return this.versionOf(this.work);
  }

  versionOf({text, seed}: {text: string, seed: string}): string {
    return JSON.stringify([this.work.id, text, seed]);
  }

  /** A command in the folder of the scenario, with the chosen seed. `beside` are further files in this folder. */
  command(words: string[], beside: Files = {}, seed = this.work.seed): Command {
    const folder = this.work.name.slice(0, this.work.name.lastIndexOf('/') + 1);
    const further = Object.entries(beside).map(([name, text]) => [folder + name, text]);
    return {
      words: seed ? [...words, `--seed=${seed}`] : words,
      folder: `/scenarios/${folder}`,
      files: {...this.files, ...Object.fromEntries(further)},
    };
  }

  private load(work: Work): void {
    this.work = work;
    this.seed.value = work.seed;
    this.editor.load(work.text, work.editor);
    work.text = this.editor.text;  // the editor knows only one kind of line end
  }

  private saveIfDue(): void {
    if (this.saving !== undefined) this.save();
  }

  private noteEdit(): void {
    this.work.text = this.editor.text;
    this.work.seed = this.seed.value.trim();
    this.saving ??= setTimeout(() => this.save(), SAVE_AFTER_MILLISECONDS);
    this.listeners.edit.forEach(listen => listen());
  }
}
