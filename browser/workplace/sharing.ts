// The ways in and out of the page: links and files.
import {html} from '../report/dom.ts';
import type {Question} from './contents.ts';
import type {Desk} from './desk.ts';
import {codeIn, isAddress, linkTo, sharedIn} from './links.ts';
import type {Parts} from './parts.ts';
import {dataOf} from './place.ts';
import type {Files} from './program.ts';
import type {Moment} from './replay.ts';
import {childOf} from './schema.ts';
import {saveSetting, setting, titleOf} from './shelf.ts';
import type {Work} from './shelf.ts';
import {byId, notify, printed} from './text.ts';

export type Open = (work: Work, moment?: Moment) => void;

const FILE_BYTES_MAX = 4 << 20;
const READING_SECONDS_MAX = 20;

/** The user's choice, or that of `scripts/browser --address`, or the address from which the page came. */
function usualAddress(): string {
  const built = document.querySelector<HTMLMetaElement>('meta[name=napkin-address]')!.content;
  return [setting('address'), built, location.href.split('#')[0]].find(isAddress) ?? '';
}

export function keepShareDialog(desk: Desk, moment: () => Moment): void {
  const address = byId<HTMLInputElement>('address');
  const link = byId<HTMLTextAreaElement>('link');
  let shared: Moment = {};  // the replay may move on behind the dialog
  const renew = async () => {
    const {name, text, seed, lesson, files, places, notes} = desk.work;
    const wanted = address.value.trim();
    link.value = await linkTo({name, text, seed, lesson, files, places, notes, ...shared}, wanted);
    byId('how').textContent = isAddress(wanted)
      ? 'Everybody who opens this link sees the same scenario, the same run and the same moment.'
      : 'Others paste this text anywhere into their copy of napkin.html. They then see the same scenario, the same run '
        + 'and the same moment.';
    address.setAttribute('aria-invalid', String(wanted !== '' && !isAddress(wanted)));
    byId('copy').textContent = 'Copy';
  };
  byId('share').addEventListener('click', async () => {
    shared = moment();
    address.value = usualAddress();
    await renew();
    byId<HTMLDialogElement>('sharing').showModal();
  });
  address.addEventListener('input', () => {
    saveSetting('address', address.value.trim());
    void renew();
  });
  link.addEventListener('focus', () => link.select());
  byId('copy').addEventListener('click', async () => {
    // Only pages from a secure address get the clipboard.
    const isCopied = await navigator.clipboard?.writeText(link.value).then(() => true, () => false);
    byId('copy').textContent = isCopied ? 'Copied' : 'Press Ctrl+C';
    if (!isCopied) link.focus();
  });
}

/** Returns false if the code is damaged. */
async function openCode(desk: Desk, open: Open, code: string): Promise<boolean> {
  const shared = await sharedIn(code);
  if (!shared) {
    notify('The link is damaged; perhaps its end is missing. Your own work is unchanged.');
    return false;
  }
  const {t, view, round, ...start} = shared;
  open(desk.adopt(start, 'link'), t === undefined && !round ? undefined : {t, view, round});
  return true;
}

/** Opens each link that is pasted into the page or its address bar. Returns true if the page began with one. */
export function followLinks(desk: Desk, open: Open): Promise<boolean> {
  const openAddress = async () => {
    const code = location.hash.slice(1);
    if (!code) return false;
    // A reload then continues the work instead of opening the link again.
    history.replaceState(null, '', location.href.split('#')[0]);
    return openCode(desk, open, code);
  };
  addEventListener('hashchange', () => void openAddress());
  addEventListener('paste', event => {
    const code = codeIn(event.clipboardData?.getData('text/plain') ?? '');
    if (!code || event.target === byId('address')) return;
    event.preventDefault();
    event.stopPropagation();
    void openCode(desk, open, code);
  }, {capture: true});
  return openAddress();
}

/** A saved copy of a shipped scenario returns to its folder, because it may name the files beside it. */
function folderFor(fileName: string, text: string, shipped: Files): string {
  const title = (of: string) => titleOf({name: '', text: of});
  const namesakes = Object.keys(shipped).filter(path => path.endsWith(`/${fileName}`));
  const origin = namesakes.find(path => title(shipped[path]) === title(text));
  return origin?.slice(0, origin.lastIndexOf('/')) ?? 'own';
}

/** The paths by which a text names a file: "mine/start.yaml" for "start.yaml". */
function pathsTo(name: string, text: string): string[] {
  return text.match(new RegExp(`(?<![\\w-])(\\w[\\w-]*/)*${name.replaceAll('.', '\\.')}`, 'g')) ?? [];
}

function isQuestion(text: string): boolean {
  const data = dataOf(text);
  return childOf(data, 'answers') === undefined && ['rounds', 'operations'].some(key => childOf(data, key));
}

/** Opens the answer to start from. `files` are those of the question. */
async function openQuestion({desk, program}: Parts, open: Open, fileName: string, files: Files): Promise<void> {
  const outcome = await program.run({words: ['--page', 'question', fileName], folder: '/scenarios/own',
    files: {...desk.contents.files, ...files}}, {signal: AbortSignal.timeout(READING_SECONDS_MAX * 1000)});
  if (outcome?.status !== 0) {
    return notify(`The question cannot be read. ${printed(outcome?.errors ?? '').textContent.split('\n')[0]}`);
  }
  const text = (JSON.parse(outcome.output) as Question).start;
  const name = `own/${fileName.replace(/\.\w+$/, '')}_answer`;
  open(desk.adopt({name, text, seed: '', lesson: '', files}, 'file'));
}

/** UTF-8, or the UTF-16 that a byte order mark names. `badLine` is the first line with other bytes, or 0. */
function decode(bytes: Uint8Array): {text: string, badLine: number} {
  const mark = bytes[0] << 8 | bytes[1];
  const encoding = mark === 0xFFFE ? 'utf-16le' : mark === 0xFEFF ? 'utf-16be' : 'utf-8';
  const text = new TextDecoder(encoding).decode(bytes).replace(/\r\n?/g, '\n');
  const lineWith = (letter: string) => text.split('\n').findIndex(line => line.includes(letter)) + 1;
  try {
    new TextDecoder(encoding, {fatal: true}).decode(bytes);
    return {text, badLine: lineWith('\0')};
  } catch {
    return {text, badLine: lineWith('\uFFFD')};
  }
}

/** Of several files, the scenario is the one that no other file names. A question and its designs name each other. */
async function openFiles(parts: Parts, open: Open, chosen: File[]): Promise<void> {
  const {desk} = parts;
  const large = chosen.find(file => file.size > FILE_BYTES_MAX);
  if (large) return notify(`${large.name} has more than 4 MiB. Use the native program for such files.`);
  const read = await Promise.all(chosen.map(async file =>
    ({name: file.name.replace(/[^\w.-]|^\W/g, '_'), ...decode(new Uint8Array(await file.arrayBuffer()))})));
  const scenarios = read.filter(({name, text}) => /\.ya?ml$/i.test(name) || /^napkin:/m.test(text));
  const isNamed = (name: string) => read.some(other => other.name !== name && pathsTo(name, other.text).length > 0);
  const main = scenarios.find(({name}) => !isNamed(name)) ?? scenarios.find(({text}) => isQuestion(text))
    ?? scenarios[0];
  if (!main) return notify(`Expected a scenario, found ${chosen[0].name}. Choose a .yaml file.`);
  const bad = read.find(({badLine}) => badLine > 0);
  if (bad) return notify(`Expected text in UTF-8, found other bytes in ${bad.name}:${bad.badLine}. Save it as UTF-8.`);
  const stem = main.name.replace(/(?<=.)\.\w+$/, '');
  const asks = isQuestion(main.text);
  const folder = asks ? 'own' : folderFor(`${stem}.yaml`, main.text, desk.contents.files);
  // The browser does not tell the folders of the files.
  const files = Object.fromEntries(read.filter(file => asks || file !== main).flatMap(({name, text}) =>
    [name, ...read.flatMap(other => pathsTo(name, other.text))].map(path => [`${folder}/${path}`, text])));
  if (asks) return openQuestion(parts, open, main.name, files);
  const named = childOf(dataOf(main.text), 'lesson');
  const lesson = typeof named === 'string' ? named : folder === 'lessons' ? stem : '';
  open(desk.adopt({name: `${folder}/${stem}`, text: main.text, seed: '', lesson, files}, 'file'));
}

export function acceptFiles(parts: Parts, open: Open): void {
  const chooser = byId<HTMLInputElement>('files');
  byId('open').addEventListener('click', () => chooser.click());
  chooser.addEventListener('change', async () => {
    if (chooser.files?.length) await openFiles(parts, open, [...chooser.files]);
    chooser.value = '';
  });
  addEventListener('dragover', event => event.dataTransfer?.types.includes('Files') && event.preventDefault());
  addEventListener('drop', event => {
    if (!event.dataTransfer?.files.length) return;
    event.preventDefault();
    event.stopPropagation();
    void openFiles(parts, open, [...event.dataTransfer.files]);
  }, {capture: true});
}

export function saveFile(download: string, text: string, type: string): void {
  const href = URL.createObjectURL(new Blob([text], {type}));
  html('a', {href, download}).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
