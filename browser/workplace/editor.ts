// The editor of the scenario: CodeMirror with YAML, completion, explanations and the mistakes that napkin reports.
import {acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap} from '@codemirror/autocomplete';
import {
  defaultKeymap, history, historyField, historyKeymap, indentWithTab, invertedEffects, isolateHistory,
} from '@codemirror/commands';
import {yamlLanguage} from '@codemirror/lang-yaml';
import {HighlightStyle, bracketMatching, indentService, syntaxHighlighting} from '@codemirror/language';
import {lintGutter, nextDiagnostic, setDiagnostics} from '@codemirror/lint';
import {searchKeymap} from '@codemirror/search';
import {ChangeSet, EditorState, StateEffect} from '@codemirror/state';
import type {Extension, Text} from '@codemirror/state';
import {
  Decoration, EditorView, MatchDecorator, ViewPlugin, drawSelection, highlightActiveLine, highlightActiveLineGutter,
  hoverTooltip, keymap, lineNumbers, tooltips,
} from '@codemirror/view';
import type {ViewUpdate} from '@codemirror/view';
import {tags} from '@lezer/highlight';
import {html} from '../report/dom.ts';
import {complete, explain} from './completion.ts';
import type {Vocabulary} from './completion.ts';
import type {Question} from './contents.ts';
import {indentBelow} from './edits.ts';
import type {Edit} from './edits.ts';
import type {Explained} from './schema.ts';

/** An entry of `napkin validate --json`. Columns and lengths count bytes. */
export interface Mistake {
  file: string;
  line: number;
  column: number;
  length: number;
  message: string;
  hint: string;
}

const colours = HighlightStyle.define([
  {tag: tags.definition(tags.propertyName), color: 'var(--data)'},
  {tag: tags.string, color: 'var(--c3)'},
  {tag: tags.lineComment, color: 'var(--soft)'},
  {tag: [tags.separator, tags.punctuation, tags.squareBracket, tags.brace], color: 'var(--soft)'},
]);

function decorating(finder: MatchDecorator): Extension {
  return ViewPlugin.define(view => ({
    marks: finder.createDeco(view),
    update(update: ViewUpdate) {
      if (update.docChanged || update.viewportChanged) this.marks = finder.createDeco(update.view);
    },
  }), {decorations: plugin => plugin.marks});
}

// YAML does not know that `5ms` is a quantity. The expression skips comments and quoted texts.
const quantities = decorating(new MatchDecorator({
  regexp: /(?:^|\s)#.*|"[^"]*"|(?<=[\s[{,]|\.\.)(\$?\d+(?:\.\d+)?[a-zA-Z%/]*)(?=[\s\]},)]|\.\.|$)/g,
  decoration: match => match[1] ? Decoration.mark({class: 'quantity'}) : null,
}));

// The rest of a wrapped line is indented further than its start, so the structure stays visible.
const hangingLines = decorating(new MatchDecorator({
  regexp: /^( *)(\S).*/g,
  decorate(add, from, _, [, spaces, first]) {
    const style = `--hanging: ${Math.min(spaces.length, 16) + (first === '#' ? 2 : 4)}ch`;
    add(from, from, Decoration.line({attributes: {style}}));
  },
}));

const indentation = indentService.of((context, position) =>
  indentBelow(context.lineAt(context.simulatedBreak === position ? position : Math.max(position - 1, 0), -1).text));

/** A step of the history outside the text. Its function undoes it, and redoes it when called again. */
const outerStep = StateEffect.define<() => void>();
const outerSteps = [
  invertedEffects.of(({effects}) => effects.filter(effect => effect.is(outerStep))),
  EditorView.updateListener.of(({transactions}) => transactions
    .filter(one => one.isUserEvent('undo') || one.isUserEvent('redo'))
    .flatMap(({effects}) => effects).forEach(effect => effect.is(outerStep) && effect.value())),
];

export function rangeOf(doc: Text, {line, column, length}: Mistake): {from: number, to: number} {
  const {from, text} = doc.line(Math.min(Math.max(line, 1), doc.lines));
  const bytes = new TextEncoder().encode(text);
  const at = (count: number) => from + new TextDecoder().decode(bytes.subarray(0, Math.max(count, 0))).length;
  return {from: at(column - 1), to: at(column - 1 + Math.max(length, 1))};
}

export function explanation({name, about, default: usual}: Explained): (Node | string)[] {
  return [html('b', {}, name), ` ${about}${usual === undefined ? '' : `; by default ${usual}`}`];
}

export class Editor {
  readonly view: EditorView;
  /** Arrives after the start, so that the page need not wait for the schema. */
  vocabulary?: Vocabulary;
  /** The question that the text answers. */
  question?: Question;
  onEdit = () => {};
  onMove = () => {};
  /** The steps to undo or redo may have changed. */
  onHistory = () => {};

  constructor(parent: HTMLElement) {
    this.view = new EditorView({parent});
  }

  get text(): string {
    return this.view.state.doc.toString();
  }

  /** The text with the cursor and the steps to undo, for `load`. */
  get state(): unknown {
    const state = this.view.state.toJSON({history: historyField});
    // An outer step cannot be saved, and would come back as a step that does nothing.
    const inText = (steps: {changes?: unknown}[]) =>
      steps.filter(({changes}) => !changes || !ChangeSet.fromJSON(changes).empty);
    return {...state, history: {done: inText(state.history.done), undone: inText(state.history.undone)}};
  }

  load(text: string, state?: unknown): void {
    const extensions = this.extensions();
    try {
      const restored = EditorState.fromJSON(state, {extensions}, {history: historyField});
      if (restored.doc.toString() === text) return this.view.setState(restored);
    } catch {
      // No state was kept, or it is of another version.
    }
    this.view.setState(EditorState.create({doc: text, extensions}));
    this.view.scrollDOM.scrollTop = 0;
  }

  /** Makes a change as one step to undo, and selects it. */
  edit({from, to = from, insert}: Edit): void {
    this.view.dispatch({
      changes: {from, to, insert},
      selection: {anchor: from + insert.length - insert.trimStart().length, head: from + insert.length},
      effects: EditorView.scrollIntoView(from + insert.length, {yMargin: 60}),
      annotations: isolateHistory.of('full'),
    });
  }

  /** One step to undo, which has only the part that differs. */
  replace(text: string): void {
    const old = this.text;
    if (text === old) return;
    let [from, kept] = [0, 0];
    while (old[from] === text[from]) ++from;
    while (from + kept < Math.min(old.length, text.length) && old.at(-1 - kept) === text.at(-1 - kept)) ++kept;
    const changes = {from, to: old.length - kept, insert: text.slice(from, text.length - kept)};
    this.view.dispatch({changes, effects: EditorView.scrollIntoView(from, {yMargin: 40}),
      annotations: isolateHistory.of('full')});
  }

  /** Notes a change outside the text as one step to undo. Both undo and redo call `swap`. */
  noteStep(swap: () => void): void {
    this.view.dispatch({effects: outerStep.of(swap), annotations: isolateHistory.of('full')});
  }

  reveal(anchor: number, head = anchor): void {
    this.view.dispatch({selection: {anchor, head}, effects: EditorView.scrollIntoView(anchor, {y: 'start'})});
  }

  /** Leaves the cursor where it is. */
  scrollTo(position: number): void {
    this.view.dispatch({effects: EditorView.scrollIntoView(position, {yMargin: 60})});
  }

  mark(mistakes: Mistake[]): void {
    const {state} = this.view;
    this.view.dispatch(setDiagnostics(state, mistakes.map(mistake => ({
      ...rangeOf(state.doc, mistake),
      severity: 'error',
      message: mistake.hint ? `${mistake.message}\n${mistake.hint}` : mistake.message,
    }))));
  }

  explainAt(position = this.view.state.selection.main.head): ReturnType<typeof explain> {
    return this.vocabulary && explain(this.vocabulary, this.view.state, position);
  }

  private extensions(): Extension[] {
    return [
      lineNumbers(), lintGutter(), highlightActiveLine(), highlightActiveLineGutter(), drawSelection(), history(),
      EditorView.lineWrapping, indentation, yamlLanguage, syntaxHighlighting(colours), quantities, bracketMatching(),
      hangingLines, outerSteps, closeBrackets(), tooltips({position: 'fixed'}),
      autocompletion({
        icons: false, override: [context =>
          this.vocabulary ? complete({...this.vocabulary, question: this.question}, context) : null]}),
      hoverTooltip((_, position) => {
        const key = this.explainAt(position);
        if (!key) return null;
        return {pos: position, create: () => ({dom: html('p', {class: 'explained'}, ...explanation(key))})};
      }, {hoverTime: 500, hideOnChange: true}),
      keymap.of([
        {key: 'Mod-Enter', run: () => true},  // the page runs the scenario
        {key: 'Tab', run: acceptCompletion}, indentWithTab, {key: 'F8', run: nextDiagnostic},
        ...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap, ...searchKeymap]),
      EditorView.contentAttributes.of({'aria-label': 'Scenario', 'aria-describedby': 'leave', 'tabindex': '0'}),
      EditorView.updateListener.of(update => {
        if (update.docChanged) this.onEdit();
        if (update.docChanged || update.selectionSet) this.onMove();
        this.onHistory();
      }),
    ];
  }
}
