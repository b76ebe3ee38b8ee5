/** The editor of the configuration: CodeMirror in a shadow tree, whose styles need no leave from the page's policy. */
import { autocompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { defaultHighlightStyle, HighlightStyle, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { type Diagnostic, lintGutter, setDiagnostics } from '@codemirror/lint';
import { unifiedMergeView } from '@codemirror/merge';
import { EditorState } from '@codemirror/state';
import {
  drawSelection,
  EditorView,
  highlightActiveLine,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import { tags } from '@lezer/highlight';
import type { ConfigurationProblem } from '@nyx/crm/contract';
import { type OfferSchema, offersAt } from '../model/completion.ts';
import { texts } from '../texts/index.ts';

export interface Editor {
  /** What is in force, against which the draft is shown. */
  readonly original: string;
  text(): string;
  replace(text: string): void;
  /** Shows mistakes where they are. */
  mark(problems: readonly ConfigurationProblem[]): void;
  close(): void;
}

let schema: Promise<OfferSchema> | null = null;
const schemaOnce = (): Promise<OfferSchema> => {
  schema ??= fetch('/schema.json').then((answer) => answer.json());
  return schema;
};

async function complete(context: CompletionContext): Promise<CompletionResult | null> {
  const word = context.matchBefore(/[\w-]*/);
  if (!word || (word.from === word.to && !context.explicit)) return null;
  const { doc } = context.state;
  const line = doc.lineAt(context.pos);
  const lines = doc.toString().split('\n');
  lines[line.number - 1] = line.text.slice(0, context.pos - line.from);
  const offers = offersAt(await schemaOnce(), lines, line.number - 1);
  return {
    from: word.from,
    options: offers.map((offer) => ({
      label: offer.word,
      apply: offer.isKey ? `${offer.word}: ` : offer.word,
      type: offer.isKey ? 'property' : 'constant',
      ...(offer.description === '' ? {} : { info: offer.description }),
    })),
  };
}

const LOOK = EditorView.theme({
  '&': { color: 'var(--ink)', backgroundColor: 'var(--card)', height: '100%', fontSize: '13.5px' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.6' },
  '.cm-gutters': { backgroundColor: 'transparent', color: 'var(--soft)', border: 'none' },
  '.cm-activeLine': { backgroundColor: 'color-mix(in oklab, var(--night) 7%, transparent)' },
  '.cm-cursor': { borderLeftColor: 'var(--night)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-selectionBackground, &.cm-focused .cm-selectionBackground': {
    backgroundColor: 'color-mix(in oklab, var(--night) 22%, transparent) !important',
  },
  '.cm-tooltip': {
    backgroundColor: 'var(--card)',
    color: 'var(--ink)',
    border: '1px solid var(--line)',
    borderRadius: '10px',
  },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { backgroundColor: 'var(--night)', color: 'var(--on-night)' },
  '.cm-completionInfo': { maxWidth: '320px', padding: '8px 12px', fontFamily: 'system-ui', whiteSpace: 'normal' },
  '.cm-changedLine, .cm-insertedLine': { backgroundColor: 'var(--good-wash) !important' },
  '.cm-deletedChunk': { backgroundColor: 'var(--bad-wash) !important', paddingLeft: '6px' },
});

const COLOURS = HighlightStyle.define([
  { tag: [tags.propertyName, tags.definition(tags.propertyName)], color: 'var(--night)' },
  { tag: tags.comment, color: 'var(--soft)', fontStyle: 'italic' },
  { tag: [tags.string, tags.number, tags.bool], color: 'var(--good)' },
]);

const place = (state: EditorState, { line, column, severity, message, remedy }: ConfigurationProblem): Diagnostic => {
  const { from, to } = state.doc.line(Math.min(Math.max(1, line), state.doc.lines));
  const at = Math.min(from + column - 1, to);
  return { from: at, to: Math.max(at, to), severity, message: `${message} ${remedy}` };
};

/** Opens an editor in `parent` with the draft `text`. `tell` is called with it at first and after each change. */
export function openEditor(parent: HTMLElement, original: string, text: string, tell: (text: string) => void): Editor {
  const root = parent.shadowRoot ?? parent.attachShadow({ mode: 'open' });
  const state = EditorState.create({
    doc: text,
    extensions: [
      lineNumbers(),
      history(),
      drawSelection(),
      // A mark that turns the direction around would have a line read as what it is not.
      highlightSpecialChars({ addSpecialChars: /\p{Cf}/u }),
      indentOnInput(),
      highlightActiveLine(),
      yaml(),
      syntaxHighlighting(COLOURS),
      syntaxHighlighting(defaultHighlightStyle, { fallback: true }),
      autocompletion({ override: [complete] }),
      lintGutter(),
      unifiedMergeView({ original, mergeControls: false, gutter: false }),
      keymap.of([...defaultKeymap, ...historyKeymap, indentWithTab]),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ 'aria-label': texts().configuration.title }),
      EditorView.updateListener.of(({ docChanged, state: next }) => {
        if (docChanged) tell(next.doc.toString());
      }),
      LOOK,
    ],
  });
  const view = new EditorView({ state, parent: root, root });
  // What scrolls can be reached by the keyboard, also while nothing in it is being written.
  view.scrollDOM.tabIndex = 0;
  tell(text);
  return {
    original,
    text: () => view.state.doc.toString(),
    replace: (next) => view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: next } }),
    mark: (problems) =>
      view.dispatch(
        setDiagnostics(
          view.state,
          problems.map((problem) => place(view.state, problem)),
        ),
      ),
    close: () => view.destroy(),
  };
}
