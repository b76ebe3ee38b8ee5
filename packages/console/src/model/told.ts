/** What a node tells, as it may be shown. */
import { printable } from '@nyx/foundation/printable';

/** A document is written and read as it is; the editor marks what cannot be seen in it. */
const KEPT_AS_GIVEN = 'document';

/**
 * The value of a JSON text in which every text is one printable line. Agents, hosts and people write into what is told, and marks that nobody
 * sees could turn a sentence around.
 */
export const readTold = (json: string): unknown =>
  JSON.parse(json, (key, value) => (typeof value === 'string' && key !== KEPT_AS_GIVEN ? printable(value) : value));
