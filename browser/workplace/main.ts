// napkin.html: a workplace with the scenario, drawn or as text, and the answers of napkin on it and beside it.
//
// The page contains the command line as a WebAssembly program (program.ts). The desk holds the open scenario, and the
// shelf keeps all work in the browser. Each panel asks one command about the scenario on the desk.
import {redo, redoDepth, undo, undoDepth} from '@codemirror/commands';
import {decompress} from 'fzstd';
import {Screen} from '../drawing/screen.ts';
import {currentView, keepViews, showView} from '../drawing/views.ts';
import {button} from '../report/dom.ts';
import {bytesOf} from './base64.ts';
import {learnProducts} from './common_names.ts';
import type {Contents} from './contents.ts';
import {Desk} from './desk.ts';
import {Editor, explanation} from './editor.ts';
import {keepHelp} from './help.ts';
import {Jobs} from './jobs.ts';
import {Judge} from './judge.ts';
import {Library} from './library.ts';
import {keepMenus} from './menus.ts';
import {Mistakes} from './mistakes.ts';
import type {Parts} from './parts.ts';
import {keepComparison, keepEstimate, keepPlan} from './planning.ts';
import {Program} from './program.ts';
import {QuestionColumn} from './question.ts';
import type {Moment} from './replay.ts';
import {Rounds} from './rounds.ts';
import {Language} from './schema.ts';
import type {Schema} from './schema.ts';
import {acceptFiles, followLinks, keepShareDialog, saveFile} from './sharing.ts';
import {FIRST_SCENARIO, Shelf, isChanged, titleOf} from './shelf.ts';
import type {Work} from './shelf.ts';
import {keepSliders} from './sliders.ts';
import {Tabs} from './tabs.ts';
import {Teaching} from './teaching.ts';
import {byId} from './text.ts';
import type {OnHelp} from './text.ts';
import {EMPTY_SHEET, welcome} from './welcome.ts';
import './workplace.css';
import '../report/replay.css';
import '../drawing/drawing.css';

function onClick(id: string, act: () => unknown): void {
  byId(id).addEventListener('click', () => void act());
}

async function loadParts(): Promise<Parts & {mistakes: Mistakes}> {
  const bytes = decompress(bytesOf(byId('module').textContent)) as Uint8Array<ArrayBuffer>;
  const program = new Program(await WebAssembly.compile(bytes), byId('worker').textContent);
  const contents = await program.json<Contents>('--page', 'contents');
  learnProducts(contents.products);
  for (const {name, start} of contents.questions) contents.files[`answers/${name}.yaml`] = start;
  const desk = new Desk(new Editor(byId('editor')), new Shelf(contents.files), contents);
  const jobs = new Jobs(program);
  const mistakes = new Mistakes(desk, program);
  const mayRun = async () => {
    const count = await mistakes.check();
    if (count === 0) return true;
    jobs.stop();
    if (mistakes.shown === 0) jobs.say('Not finished');
    else jobs.say('Not run', 'missed', `The scenario has ${count === 1 ? 'a mistake' : `${count} mistakes`}.`);
    return false;
  };
  return {program, desk, jobs, tabs: new Tabs(), mayRun, mistakes,
    markMistakes: (outcome, version) => mistakes.noteRun(outcome, version) > 0};
}

/** The title, the buttons above the editor, and the explanation below it. */
function keepEditorFrame(desk: Desk, onHelp: OnHelp): void {
  const {editor} = desk;
  onClick('undo', () => undo(editor.view));
  onClick('redo', () => redo(editor.view));
  onClick('reset', () => editor.replace(desk.work.original));
  editor.onHistory = () => {
    // A disabled button would lose the focus.
    byId('undo').ariaDisabled = String(undoDepth(editor.view.state) === 0);
    byId('redo').ariaDisabled = String(redoDepth(editor.view.state) === 0);
  };
  desk.on('open', () => byId('explained').replaceChildren());
  desk.on('edit', () => {
    document.title = `${titleOf(desk.work)} · napkin`;
    byId('title').textContent = titleOf(desk.work);
    byId('file').textContent = desk.fileName;
    byId('changed').hidden = !isChanged(desk.work);
    editor.onHistory();
    byId('reset').ariaDisabled = String(!isChanged(desk.work));
  });
  let pause: number | undefined;
  editor.onMove = () => {
    clearTimeout(pause);
    pause = setTimeout(() => {
      const key = editor.explainAt();
      const more = key && button(`help ${key.topic}`, () => onHelp(key.topic), {class: 'link'});
      byId('explained').replaceChildren(...key ? [more!, ...explanation(key)] : []);
    }, 120);
  };
}

function onKeys(actions: Record<string, () => unknown>): void {
  addEventListener('keydown', event => {
    const act = actions[`${event.ctrlKey || event.metaKey ? 'Ctrl+' : ''}${event.key}`];
    const isTaken = event.defaultPrevented && event.key !== 'Enter';  // by the editor
    if (!act || isTaken || event.altKey || event.shiftKey || document.querySelector('dialog[open]')) return;
    event.preventDefault();
    void act();
  });
}

function keepDrawing(parts: Parts & {mistakes: Mistakes}, onHelp: OnHelp,
  {judge, rounds, teaching}: {judge: Judge, rounds: Rounds, teaching: Teaching}): void {
  const {desk, program, mistakes} = parts;
  const replays = [judge.replay, rounds.replay];
  const {board, canvas} = new Screen(parts, judge, onHelp);
  mistakes.onFound = positions => board.mark(positions);
  mistakes.isExcused = position => board.excuses(position);
  judge.onWatch = component => board.showInside(component);
  teaching.onTask = () => board.draw();
  for (const replay of replays) {
    replay.onShow = showing => board.show(showing);
    replay.onMove = t => board.playback.follow(t);
  }
  keepViews(() => {
    board.playback.pause();
    board.read();
    replays.forEach(replay => replay.seek(replay.moment));
    void mistakes.check();
  });
  desk.on('edit', () => currentView() === 'text' || judge.follow());
  void program.json<Schema>('schema').then(schema => {
    desk.editor.vocabulary = {language: new Language(schema), contents: desk.contents};
    if (!desk.work) return;
    board.read();
    void mistakes.check();
  });
  onClick('export', () => {
    if (currentView() === 'text') showView('both');
    saveFile(desk.fileName.replace(/yaml$/, 'svg'), canvas.exported(titleOf(desk.work)), 'image/svg+xml');
  });
  // The editor and the fields have these keys themselves.
  addEventListener('keydown', event => {
    const act = (event.ctrlKey || event.metaKey) && {z: event.shiftKey ? redo : undo, y: redo}[event.key.toLowerCase()];
    if (!act || (event.target as Element).closest('input, textarea, .cm-editor, dialog')) return;
    event.preventDefault();
    act(desk.editor.view);
  });
}

async function start(): Promise<void> {
  const parts = await loadParts();
  const {desk, jobs, program, tabs} = parts;
  const judge = new Judge(parts);
  const onHelp = keepHelp(parts);
  const open = async (work: Work, moment?: Moment) => {
    document.querySelector<HTMLDialogElement>('dialog[open]')?.close();
    jobs.stop();
    jobs.say('');
    desk.open(work);
    tabs.close();
    tabs.show(desk.question ? 'rounds' : 'report');
    if (!await teaching.show()) return;
    if (desk.work.text === EMPTY_SHEET) return void (judge.isLive = true);
    await (desk.question ? rounds.resume(moment) : judge.run({moment}));
  };
  const rounds = new Rounds(parts, open);
  new QuestionColumn(parts, onHelp).onQuestion = question => rounds.offerReference(question);
  const teaching = new Teaching(parts, judge, onHelp, name => void open(desk.shelf.shipped(`lessons/${name}`, name)));
  const library = new Library(desk, program, open);
  const run = () => {
    if (desk.question || currentView() === 'text') tabs.reveal(desk.question ? 'rounds' : 'report');
    return desk.question ? rounds.judge() : judge.run();
  };
  const save = () => saveFile(desk.fileName, desk.work.text, 'application/yaml');
  keepMenus();
  keepEditorFrame(desk, onHelp);
  keepDrawing(parts, onHelp, {judge, rounds, teaching});
  keepSliders(desk, () => void (tabs.current === 'estimate' || desk.question
    || judge.run(currentView() === 'text' ? {} : {moment: {t: judge.moment.t}})));
  keepEstimate(parts);
  keepPlan(parts);
  keepComparison(parts);
  keepShareDialog(desk, () => (desk.question ? rounds : judge).moment);
  acceptFiles(parts, open);
  onClick('run', run);
  onClick('save', save);
  onClick('home', () => welcome(desk, open));
  onClick('scenarios', () => library.show());
  onClick('lessons', () => library.show('Lessons'));
  onClick('questions', () => library.show('Questions'));
  onClick('judge-again', run);
  onClick('present', () => byId('present').ariaPressed = String(document.body.classList.toggle('presenting')));
  for (const dialog of document.querySelectorAll('dialog')) {
    dialog.querySelector('.close')!.addEventListener('click', () => dialog.close());
  }
  onKeys({
    'Ctrl+Enter': run,
    'Ctrl+.': () => jobs.stop(),
    'Ctrl+s': save,
    'Ctrl+o': () => byId('open').click(),
    'Ctrl+k': () => library.show(),
    'F1': () => onHelp(desk.editor.explainAt()?.topic ?? ''),
  });
  const hasLink = await followLinks(desk, open);
  if (!hasLink) void open(desk.shelf.current() ?? desk.shelf.shipped(FIRST_SCENARIO));
  document.body.inert = false;
}

start().catch(error => {
  byId('status').textContent = 'napkin cannot start';
  byId('details').textContent = `It needs a current browser with WebAssembly. ${String(error)}`;
  document.body.inert = false;
});
