/** Parses API responses and sanitizes their strings for display. */
import { printableMessage } from '@nyx/foundation/printable';

/**
 * The configuration text is exempt, because it must round-trip unchanged. The editor highlights invisible characters in
 * it.
 */
const KEPT_AS_GIVEN = 'document';

/**
 * Parses JSON, reducing every string to one printable line. Responses contain text from agents, hosts and users, in
 * which invisible characters such as bidirectional overrides could change what a sentence appears to say.
 */
export const parseSanitized = (json: string): unknown =>
  JSON.parse(json, (key, value) =>
    typeof value === 'string' && key !== KEPT_AS_GIVEN ? printableMessage(value) : value,
  );
