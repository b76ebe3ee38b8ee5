/**
 * Formats a cluster event as a Mattermost post.
 *
 * Follows Mattermost's incoming webhook format: a JSON object sent by POST.
 */
import type { AlertEvent } from '../contract.ts';
import { isSelfExplanatory } from '../core/self-explanatory-alert.ts';

/** The fields of an incoming webhook that Nyx uses. */
export interface MattermostPost {
  readonly text?: string;
  readonly channel?: string;
  readonly username?: string;
  readonly icon_url?: string;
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

const GOOD: readonly string[] = ['service-back', 'redundancy-back', 'node-joined', 'operation-finished', 'test'];

function colourOf({ kind, event }: AlertEvent): string {
  if (GOOD.includes(event)) return GREEN;
  return event === 'service-down' || event === 'multiply-active' || kind === 'fencing' ? RED : YELLOW;
}

export function mattermostAlert(news: AlertEvent): MattermostPost {
  const isPlain = isSelfExplanatory(news);
  const title = isPlain ? news.cluster : `Nyx: ${news.kind}`;
  const text = isPlain ? news.text : `${news.cluster}: ${news.text} (event ${news.seq})`;
  return {
    username: 'Nyx',
    attachments: [{ fallback: `${title}: ${text}`, color: colourOf(news), title, text, fields: [] }],
  };
}
