// Shows the answer of a command in a panel: the page that it wrote, or else what it printed.
import {button, html} from '../report/dom.ts';
import type {Desk} from './desk.ts';
import type {Outcome} from './program.ts';
import {printed, withoutSlot} from './text.ts';

export class Answer {
  frame?: HTMLIFrameElement;
  private version?: string;
  private readonly outdated = html('p', {class: 'outdated', hidden: ''}, 'The scenario has changed since. ');
  private readonly body = html('div', {class: 'body'});

  constructor(panel: HTMLElement, private readonly desk: Desk, private readonly title: string, again: () => void) {
    this.outdated.append(button('Run again', again, {class: 'link'}));
    panel.append(this.outdated, this.body);
    desk.on('edit', () => this.markAge());
  }

  /** False without an answer, and if the scenario has changed since. */
  get isCurrent(): boolean {
    return this.version === this.desk.version;
  }

  clear(...instead: Node[]): void {
    this.version = this.frame = undefined;
    this.body.replaceChildren(html('div', {class: 'empty'}, ...instead));
    this.markAge();
  }

  /** `version` is that of the desk when the command began. */
  show(outcome: Outcome, version: string): void {
    const pages = Object.entries(outcome.files).filter(([path]) => path.endsWith('.html'));
    const errors = outcome.errors.trim();
    const output = withoutSlot(outcome.output, 'Next');  // a page has no terminal
    this.version = version;
    // The page of a scenario has no access to this page, its storage or the network.
    this.frame = pages.length > 0 ? html('iframe', {title: this.title, sandbox: 'allow-scripts', srcdoc: pages[0][1]})
      : undefined;
    if (!this.frame) {
      this.body.replaceChildren(printed([errors, output].filter(Boolean).join('\n\n')));
    } else {
      const summary = html('summary', {}, printed(errors).textContent.split('\n')[0]);
      this.body.replaceChildren(
        ...errors ? [html('details', {class: 'messages'}, summary, printed(errors))] : [],
        ...pages.length > 1 ? [printed(output), this.choice(pages)] : [],
        this.frame);
    }
    this.markAge();
  }

  /** A scenario with a table has a page for each row. */
  private choice(pages: [string, string][]): HTMLElement {
    const rows = html('select', {}, ...pages.map((_, index) => html('option', {}, `${index + 1} of ${pages.length}`)));
    rows.addEventListener('change', () => this.frame!.srcdoc = pages[rows.selectedIndex][1]);
    return html('label', {class: 'ask'}, 'Report of row ', rows);
  }

  private markAge(): void {
    this.outdated.hidden = this.version === undefined || this.isCurrent;
  }
}
