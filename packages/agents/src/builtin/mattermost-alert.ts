/**
 * Formats a cluster event as a Mattermost post.
 *
 * Follows Mattermost's incoming webhook format: a JSON object sent by POST.
 */

import { paragraphsOf, printableMessage, spansOf, stepsOf, t, withoutCommandMarks } from '@nyx/foundation';
import type { AlertPayload } from '../contract.ts';
import { alertLabel, isAboutFencing } from '../core/alert-label.ts';

/** The fields of an incoming webhook that Nyx uses. */
export interface MattermostPost {
  readonly text?: string;
  readonly channel?: string;
  readonly username?: string;
  readonly attachments?: readonly MattermostAttachment[];
}

export interface MattermostAttachment {
  readonly fallback: string;
  readonly color: string;
  readonly title: string;
  readonly text: string;
  readonly fields: readonly { readonly title: string; readonly value: string; readonly short: boolean }[];
}

const RED = '#c62828';
const YELLOW = '#f9a825';
const GREEN = '#2e7d32';

const GOOD: readonly string[] = ['service-back', 'problem-resolved', 'node-joined', 'operation-finished', 'test'];

function colourOf({ kind, data }: AlertPayload): string {
  // A recovery that is the first alert of its outage also reports a fault.
  if (GOOD.includes(kind) && data.first !== true) return GREEN;
  return kind === 'service-down' || kind === 'multiple-active' || isAboutFencing(kind) ? RED : YELLOW;
}

/** Matches a word that could be part of a mention, a link, an emoji, a formula or other Markdown. */
const MARKUP = /[@[\]<>|*~\\&#$]|:[\w+-]+:|(?<![\w:]):.|:\/|^(?:mailto|tel):|\b_|_\b|www\d*\./i;

/**
 * Returns Markdown that displays the text, which may quote an agent or a user. Words with markup become code spans: a
 * backslash does not prevent a mention, and an invisible character would break a command that the reader copies. A backtick
 * could end a span, so a similar character replaces it.
 */
const withoutMarkup = (text: string): string =>
  text
    .replaceAll('`', '‘')
    .replace(/[!-~]+/g, (word) => (MARKUP.test(word) ? word.replace(/^.+?(?=[.,:;]*$)/, '`$&`') : word));

/** Only a marked command becomes a code span with spaces, so quoted text cannot pass for one. */
const withCodeSpans = (text: string): string =>
  spansOf(text)
    .map(({ kind, text }) => (kind === 'prose' ? withoutMarkup(text) : `\`${text.replaceAll('`', '‘')}\``))
    .join('');

/** Returns a paragraph, or a numbered list for a procedure. */
function markdownOf(paragraph: string): string {
  const steps = stepsOf(printableMessage(paragraph)).map(withCodeSpans);
  return steps.length === 1 ? steps.join('') : steps.map((step, index) => `${index + 1}. ${step}`).join('\n');
}

export function mattermostAlert(payload: AlertPayload): MattermostPost {
  const label = alertLabel(payload);
  const title = label === null ? payload.cluster : `Nyx: ${label}`;
  const text = label === null ? payload.text : t`${payload.cluster}: ${payload.text} (event ${payload.seq})`;
  const fields = [
    { title: t`time`, value: `${payload.at.slice(0, 19).replace('T', ' ')} UTC`, short: true },
    ...(payload.consoleUrl ? [{ title: t`console`, value: payload.consoleUrl, short: true }] : []),
  ];
  return {
    username: 'Nyx',
    attachments: [
      {
        fallback: `${title}: ${withoutCommandMarks(text)}`,
        color: colourOf(payload),
        title,
        text: paragraphsOf(text).map(markdownOf).join('\n\n'),
        fields,
      },
    ],
  };
}
