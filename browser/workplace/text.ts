// Turns the texts of napkin into elements: paragraphs of lessons, and the output of commands.
import {button, html} from '../report/dom.ts';

export type OnHelp = (topic: string) => void;

export function byId<Found extends HTMLElement = HTMLElement>(id: string): Found {
  return document.getElementById(id) as Found;
}

/** Each `napkin help TOPIC` becomes a button. */
function withHelp(text: string, onHelp?: OnHelp): (Node | string)[] {
  if (!onHelp) return [text];
  return text.split(/(napkin help [a-z]\w*)/).map((part, index) =>
    index % 2 ? button(part, () => onHelp(part.split(' ')[2]), {class: 'link'}) : part);
}

/** Empty lines separate paragraphs. Indented paragraphs are drawings and commands. */
export function paragraphs(text: string, onHelp?: OnHelp): HTMLElement[] {
  return text.split('\n\n').filter(Boolean).map(paragraph => paragraph.startsWith('  ')
    ? html('pre', {tabindex: 0}, paragraph.replace(new RegExp(`^ {0,${paragraph.search(/\S/)}}`, 'gm'), ''))
    : html('p', {}, ...paragraph.split('`').map((part, index) =>
      index % 2 ? html('code', {}, ...withHelp(part, onHelp)) : part)));
}

/** The classes for the codes with which a terminal changes its style. */
const STYLES: Record<string, string> = {1: 'bold', 2: 'faint', 31: 'missed', 32: 'met', 33: 'open', 36: 'data'};

/** Shows what a command printed, with its colours. */
export function printed(text: string, onHelp?: OnHelp): HTMLElement {
  const block = html('pre', {class: 'printed', tabindex: 0});
  let classes: string[] = [];
  // eslint-disable-next-line no-control-regex -- the codes begin with the escape character
  text.trimEnd().split(/\x1b\[([\d;]*)m/).forEach((part, index) => {
    if (index % 2 === 0) {
      block.append(html('span', {class: classes.join(' ') || undefined}, ...withHelp(part, onHelp)));
      return;
    }
    for (const code of part.split(';')) classes = Number(code) === 0 ? [] : classes.concat(STYLES[code] ?? []);
  });
  return block;
}

/** Leaves out one labelled entry of the foot of a printed answer, which is its last paragraph (reports/findings.h). */
export function withoutSlot(output: string, label: 'Basis' | 'Next'): string {
  const foot = output.lastIndexOf('\n\n') + 1;
  const entry = new RegExp(`^ {2}${label} {2,}(?:.*\\\\\\n)*.*\\n(?: {3}.*\\n)*`, 'm');
  return output.slice(0, foot) + output.slice(foot).replace(entry, '');
}

export function price(amount: number | null, {currency}: {currency: string}): string {
  return amount === null ? 'an unknown price'
    : amount.toLocaleString('en-US', {style: 'currency', currency, maximumFractionDigits: amount < 100 ? 2 : 0});
}

/** Tells the user something that needs no answer. */
export function notify(text: string): void {
  const notice = html('div', {class: 'notice'}, html('p', {}, text));
  notice.append(button('Close', () => notice.remove(), {class: 'plain'}));
  byId('notices').replaceChildren(notice);
}
