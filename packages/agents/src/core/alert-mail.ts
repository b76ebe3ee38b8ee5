/** Formats an event as an RFC 5322 email in UTF-8. The Auto-Submitted header (RFC 3834) prevents automatic replies. */

import { t } from '@nyx/foundation';
import { encodeWords, foldLines } from 'nodemailer/lib/mime-funcs';
import { encode, wrap } from 'nodemailer/lib/qp';
import type { AlertPayload } from '../contract.ts';
import { alertLabel } from './alert-label.ts';

const SUBJECT_MAX = 120;
/** With the name of the header, an RFC 2047 encoded word must fit in a line of 76 characters. */
const ENCODED_WORD_MAX = 64;

/**
 * Returns the email with Unix line endings, to be passed to sendmail on stdin, which adds the sender, the date and the
 * message ID. The text and the subject are encoded as ASCII in short lines, which every relay accepts.
 */
export function alertMail(payload: AlertPayload, recipients: readonly string[]): string {
  const facts: readonly (readonly [string, string | null])[] = [
    [t`cluster`, payload.cluster],
    [t`event`, `${payload.seq} (${payload.kind})`],
    [t`time`, payload.at],
    [t`node`, payload.node],
    [t`resource`, payload.resource],
    [t`console`, payload.consoleUrl ?? null],
  ];
  const body = [
    payload.text,
    '',
    ...facts.flatMap(([name, value]) => (value === null ? [] : [`${name}: ${value}`])),
    '',
    t`For earlier events, run: [[nyxctl events]]`,
    '',
  ].join('\n');
  const label = alertLabel(payload);
  const subject = `Nyx ${payload.cluster}: ${label === null ? '' : `${label}: `}${payload.text}`;
  return [
    foldLines(`To: ${recipients.join(', ')}`),
    foldLines(
      `Subject: ${encodeWords(subject.replaceAll(/\s+/g, ' ').slice(0, SUBJECT_MAX), 'B', ENCODED_WORD_MAX, true)}`,
    ),
    'Auto-Submitted: auto-generated',
    'MIME-Version: 1.0',
    'Content-Type: text/plain; charset=utf-8',
    'Content-Transfer-Encoding: quoted-printable',
    '',
    wrap(encode(body)),
  ]
    .join('\n')
    .replaceAll('\r\n', '\n');
}
