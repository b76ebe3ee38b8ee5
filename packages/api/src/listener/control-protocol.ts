/**
 * The protocol of the control socket. The manager sends its {@link ListenerSettings} as a line of JSON, the listener
 * applies them and replies with one line, and the manager repeats that every second. The repetition is both the health
 * check and the retry of failed addresses. The listener never speaks first, and exits when the connection closes.
 */
import type { TlsCertificate } from '../tls/certificate.ts';

/** The manager's two sockets in the listener's directory. */
export const CONTROL_SOCKET = 'control.sock';
export const REQUEST_SOCKET = 'api.sock';

/** `null` closes all ports. */
export type ListenerSettings = {
  /** IP addresses; `::` stands for all IPv4 and IPv6 addresses. */
  readonly hosts: readonly string[];
  /** 0 lets the kernel choose. */
  readonly port: number;
  readonly certificate: TlsCertificate;
} | null;

/** The result for one host: the port that was bound, or an error code such as `EADDRINUSE`. */
export type BindResult = number | string;

export const REPLY_BYTES_MAX = 64 * 1024;

export const formatReply = (results: readonly BindResult[]): string => `${results.join(' ')}\n`;

/** Parses an untrusted reply. Returns `null` unless it is exactly one line with `count` results. */
export function parseReply(text: string, count: number): readonly BindResult[] | null {
  const words = text === '\n' ? [] : text.slice(0, -1).split(' ');
  if (!text.endsWith('\n') || words.length !== count) return null;
  if (!words.every((word) => /^(?:\d{1,5}|E[A-Z0-9_]{1,63})$/.test(word))) return null;
  return words.map((word) => (word.startsWith('E') ? word : Number(word)));
}
