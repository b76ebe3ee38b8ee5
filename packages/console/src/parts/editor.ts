/**
 * The configuration editor. CodeMirror runs in a shadow DOM, so that its styles need no exception in the Content
 * Security Policy.
 */

import { autocompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { defaultHighlightStyle, HighlightStyle, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { type Diagnostic, lintGutter, setDiagnostics } from '@codemirror/lint';
import { getOriginalDoc, originalDocChangeEffect, presentableDiff, unifiedMergeView } from '@codemirror/merge';
import { ChangeSet, EditorState, type Text, Transaction } from '@codemirror/state';
import {
  drawSelection,
  EditorView,
  highlightActiveLine,
  highlightSpecialChars,
  keymap,
  lineNumbers,
  repositionTooltips,
  tooltips,
} from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { to } from '@nyx/api/requests';
import type { ConfigurationProblem } from '@nyx/contract';
import { withoutCommandMarks } from '@nyx/foundation/commands';
import { type OfferSources, offersAt } from '../model/completion.ts';
import { ask } from '../session.ts';
import { texts } from '../texts/index.ts';

export interface Editor {
  /** Replaces the text as an edit that the user can undo. */
  replace(text: string): void;
  /** Shows `text` as a diff against a new `original`. Keeps the focus, the cursor and the undo history. */
  rebase(original: string, text: string): void;
  /** Marks validation errors and warnings at their positions in the text. */
  mark(problems: readonly ConfigurationProblem[]): void;
  close(): void;
}

const SOURCES: OfferSources = {
  schema: async () => (await fetch('/schema.json')).json(),
  agents: () => ask(to('GET agents')),
  manualOf: (id) => ask(to('GET agents/{id}', { path: { id } })),
};

/** After this time, the comparison of two very different texts becomes coarse instead of blocking the page. */
const DIFF_TIMEOUT_MS = 500;

/** Matches a key, a value or an agent name. */
const WORD = /[\w:.@-]*/;

async function complete(context: CompletionContext): Promise<CompletionResult | null> {
  const word = context.matchBefore(WORD);
  if (!word || (word.from === word.to && !context.explicit)) return null;
  const { state } = context;
  // If the node does not respond, offer no completions. The page already shows a banner in that case.
  const offers = await offersAt(SOURCES, state.sliceDoc(0, word.from), state.sliceDoc(word.to)).catch(() => []);
  return {
    from: word.from,
    validFor: WORD,
    options: offers.map((offer) => ({
      label: offer.word,
      apply: offer.isKey ? `${offer.word}: ` : offer.word,
      detail: offer.isRequired ? texts().configuration.required : (offer.defaultValue ?? ''),
      boost: offer.isRequired ? 1 : 0,
      ...(offer.description === '' ? {} : { info: offer.description }),
    })),
  };
}

const LOOK = EditorView.theme({
  '&': { color: 'var(--ink)', height: '100%', fontSize: '13px' },
  '.cm-scroller': {
    fontFamily: 'var(--mono)',
    lineHeight: '1.6',
    wordSpacing: 'normal',
    // The frame cannot clip the corners, because it would clip the completion list too.
    borderRadius: 'calc(var(--round) - 1px)',
  },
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
    boxShadow: '0 8px 24px oklch(0.15 0.05 278 / 0.18)',
  },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { backgroundColor: 'var(--night)', color: 'var(--on-night)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--mono)', padding: '4px', maxHeight: '14em' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '4px 8px', borderRadius: '6px' },
  '.cm-completionMatchedText': { textDecoration: 'none', fontWeight: '700' },
  '.cm-content': { padding: '12px 0' },
  // Indent wrapped lines, which would otherwise look like top-level keys.
  '.cm-line, .cm-deletedLine': { paddingLeft: '10ch', textIndent: '-10ch' },
  '.cm-changedText': { background: 'color-mix(in oklab, var(--good) 16%, transparent) !important' },
  '.cm-deletedText': { background: 'color-mix(in oklab, var(--bad) 16%, transparent) !important' },
  // The colors of the syntax have too little contrast on those backgrounds.
  '.cm-changedText, .cm-changedText *, .cm-deletedText': { color: 'var(--ink) !important' },
  '.cm-completionDetail': { float: 'right', marginLeft: '16px', fontStyle: 'normal', opacity: '0.75' },
  '.cm-completionInfo-left-narrow, .cm-completionInfo-right-narrow': {
    inset: '100% 0 auto !important',
    maxWidth: 'none !important',
  },
  // CodeMirror marks errors with `data:` images, which the Content Security Policy blocks, so use CSS instead.
  '.cm-lintRange': {
    backgroundImage: 'none',
    textDecoration: 'underline wavy var(--mark)',
    textUnderlineOffset: '3px',
  },
  '.cm-lint-marker': { content: 'normal', background: 'radial-gradient(circle, var(--mark) 4px, transparent 5px)' },
  '.cm-lintRange-error, .cm-lint-marker-error': { '--mark': 'var(--bad)' },
  '.cm-lintRange-warning, .cm-lint-marker-warning': { '--mark': 'var(--warn)' },
  '.cm-lineNumbers': { paddingLeft: '8px' },
  '.cm-tooltip.cm-completionInfo': {
    maxWidth: '320px',
    padding: '8px 12px',
    fontFamily: 'inherit',
    whiteSpace: 'normal',
  },
  '.cm-changedLine, .cm-insertedLine': { backgroundColor: 'var(--good-wash) !important' },
  '.cm-deletedChunk': { backgroundColor: 'var(--bad-wash) !important', paddingLeft: '0' },
});

const COLOURS = HighlightStyle.define([
  { tag: [tags.propertyName, tags.definition(tags.propertyName)], color: 'var(--night)' },
  { tag: tags.comment, color: 'var(--soft)', fontStyle: 'italic' },
  { tag: [tags.string, tags.number, tags.bool], color: 'var(--good)' },
]);

const place = (state: EditorState, { line, column, severity, message, remedy }: ConfigurationProblem): Diagnostic => {
  const { from, to } = state.doc.line(Math.min(Math.max(1, line), state.doc.lines));
  const at = Math.min(from + column - 1, to);
  return { from: at, to: Math.max(at, to), severity, message: withoutCommandMarks(`${message} ${remedy}`) };
};

/** Returns small changes, because the cursor and the undo history lose their places inside a replaced range. */
function changesTo(from: Text, text: string): ChangeSet {
  const changes = presentableDiff(from.toString(), text, { timeout: DIFF_TIMEOUT_MS });
  return ChangeSet.of(
    changes.map(({ fromA, toA, fromB, toB }) => ({ from: fromA, to: toA, insert: text.slice(fromB, toB) })),
    from.length,
  );
}

/**
 * Opens an editor in `parent` that shows `text` as a diff against `original`. The callback receives the text after each
 * edit by the user. All texts have Unix line endings.
 */
export function openEditor(
  parent: HTMLElement,
  original: string,
  text: string,
  onChange: (text: string) => void,
  isReadOnly: boolean,
): Editor {
  const root = parent.shadowRoot ?? parent.attachShadow({ mode: 'open' });
  const state = EditorState.create({
    doc: text,
    extensions: [
      lineNumbers(),
      EditorState.readOnly.of(isReadOnly),
      history(),
      drawSelection(),
      // Reveal format characters: a bidirectional override could make a line appear to say something else.
      highlightSpecialChars({ addSpecialChars: /\p{Cf}/u }),
      indentOnInput(),
      highlightActiveLine(),
      yaml(),
      syntaxHighlighting(COLOURS),
      syntaxHighlighting(defaultHighlightStyle, { fallback: true }),
      // With a selected offer, Enter at the end of a typed word would accept the offer instead of starting a line.
      autocompletion({ override: [complete], icons: false, selectOnOpen: false }),
      // A fixed tooltip would stay behind when a banner moves the editor.
      tooltips({ position: 'absolute' }),
      lintGutter(),
      unifiedMergeView({ original, mergeControls: false, gutter: false }),
      keymap.of([...defaultKeymap, ...historyKeymap, indentWithTab]),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ 'aria-label': texts().configuration.title }),
      EditorView.updateListener.of(({ transactions, state: next }) => {
        if (transactions.some((each) => each.docChanged && !each.annotation(Transaction.remote)))
          onChange(next.doc.toString());
      }),
      LOOK,
    ],
  });
  const view = new EditorView({ state, parent: root, root });
  // Make the scrollable area focusable, so that it can be scrolled by keyboard without editing.
  view.scrollDOM.tabIndex = 0;
  // The banner of an unresponsive node can push the cursor out of the window. CodeMirror then hides the completion list,
  // and does not notice when the banner goes and the cursor is back.
  const layout = new ResizeObserver(() => repositionTooltips(view));
  layout.observe(document.body);
  return {
    replace: (next) => view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: next } }),
    rebase: (nextOriginal, next) => {
      const changes = changesTo(view.state.doc, next);
      view.dispatch({
        changes,
        // Lines that arrive at the cursor go before it, so that the user does not continue in the first of them.
        selection: view.state.selection.map(changes, 1),
        effects: originalDocChangeEffect(view.state, changesTo(getOriginalDoc(view.state), nextOriginal)),
        annotations: [Transaction.remote.of(true), Transaction.addToHistory.of(false)],
      });
    },
    mark: (problems) =>
      view.dispatch(
        setDiagnostics(
          view.state,
          problems.map((problem) => place(view.state, problem)),
        ),
      ),
    close: () => {
      layout.disconnect();
      view.destroy();
    },
  };
}
