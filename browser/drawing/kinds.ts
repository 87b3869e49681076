// What the program tells about the kinds: which ones exist, which are usual, and their operations.
import type {Desk} from '../workplace/desk.ts';
import type {Program} from '../workplace/program.ts';
import type {Explained} from '../workplace/schema.ts';
import {printed} from '../workplace/text.ts';
import type {Design} from './design.ts';
import {keysIn} from './values.ts';

/** `napkin help KIND` lists them in a sentence or in a table. No JSON has them. */
export function operationsInHelp(help: string): string[] {
  const [, sentence, table] = help.match(/^Operations:(?: ([^.]+)\.|\n\n((?: .*\n)+))/m) ?? [];
  return sentence?.split(/,\s+/) ?? table?.match(/(?<=^ {2})\w+/gm) ?? [];
}

export class Kinds {
  private readonly uses = new Map<string, number>();
  private readonly asked = new Map<string, Promise<void>>();
  private readonly operations = new Map<string, string[]>();
  private last: Promise<void> = Promise.resolve();

  constructor(private readonly desk: Desk, private readonly program: Program) {
    for (const text of Object.values(desk.contents.files)) {
      for (const kind of new Set(text.match(/(?<=\bkind: )\w+/g))) this.uses.set(kind, this.usesOf(kind) + 1);
    }
  }

  /** The number of shipped files with this kind. */
  usesOf(kind: string): number {
    return this.uses.get(kind) ?? 0;
  }

  /** The kinds that a design may have. */
  offered({question}: Design): Explained[] {
    const all = this.desk.editor.vocabulary?.language.choices({}, ['components', 'one', 'kind']) ?? [];
    return all.filter(({name}) => !question.kinds || keysIn(question.kinds)[name]);
  }

  /** Empty until `learn` has ended. */
  operationsOf(kind: string): string[] {
    return this.operations.get(kind) ?? [];
  }

  /** Asks for the operations of the kinds in a design, one kind at a time. */
  async learn(design: Design): Promise<void> {
    const kinds = this.offered(design).map(({name}) => name)
      .filter(name => design.parts.some(one => one.kind === name));
    for (const kind of kinds.filter(name => !this.asked.has(name))) {
      this.asked.set(kind, this.last = this.last.then(async () => {
        const outcome = await this.program.run({words: ['help', '--', kind]});
        this.operations.set(kind, operationsInHelp(printed(outcome?.output ?? '').textContent));
      }));
    }
    await Promise.all(kinds.map(kind => this.asked.get(kind)));
  }
}
