/** Judges the replies on heartbeat links. It has no imports at run time, so the console and `nyxctl` can share it. */
import type { LinkStatus } from './status-view.ts';

/** Shorter gaps are common on a busy host. Only the profiles that tolerate pauses wait longer than this for a reply. */
const UNANSWERED_MS = 2000;

type LinkReplies = Pick<LinkStatus, 'state'> & Partial<Pick<LinkStatus, 'unansweredMs'>>;

/** Whether a link has had no reply for seconds, although it still counts as up. */
export const isUnanswered = ({ unansweredMs }: LinkReplies): boolean => (unansweredMs ?? 0) >= UNANSWERED_MS;

/** Whether a peer has stopped replying on all `links` to it, although not all of them are down yet. */
export const isUnresponsive = (links: readonly LinkReplies[]): boolean =>
  links.some(isUnanswered) && links.every((link) => link.state === 'down' || isUnanswered(link));
