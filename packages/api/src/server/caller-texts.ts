/**
 * The one place where texts of callers are made harmless, for every route: names, reasons and origins reach logs,
 * the journal and terminals, where a line end or an escape sequence would forge what others read.
 */
import { printable } from '@nyx/foundation';
import type { FastifyInstance } from 'fastify';

/** A document is read, not shown; its reader refuses control characters with their place. Passwords are nowhere shown. */
const KEPT_AS_GIVEN: readonly string[] = ['document', 'password', 'old', 'new'];

function cleaned(value: unknown): unknown {
  if (typeof value === 'string') return printable(value);
  if (Array.isArray(value)) return value.map(cleaned);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, content]) => [key, KEPT_AS_GIVEN.includes(key) ? content : cleaned(content)]),
  );
}

/** Gives the routes every text of a request as one printable line. Its shape was checked before, so its depth is bounded. */
export function cleanCallerTexts(app: FastifyInstance): void {
  app.addHook('preHandler', async (request) => {
    request.params = cleaned(request.params);
    request.query = cleaned(request.query);
    request.body = cleaned(request.body);
  });
}
