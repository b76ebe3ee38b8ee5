/**
 * Sanitizes the strings in every request. Names, reasons and origins end up in logs, the event log and terminals, where
 * a line break or escape sequence could forge output.
 */
import { printable } from '@nyx/foundation';
import type { FastifyInstance } from 'fastify';

declare module 'fastify' {
  interface FastifyContextConfig {
    /** True if the body is data that must be stored exactly. Programs that display the data sanitize it. */
    keepsBody?: boolean;
  }
}

/**
 * Fields that are not sanitized. The configuration parser rejects control characters itself, with their position, and
 * passwords and PEM texts are never displayed.
 */
const KEPT_AS_GIVEN: readonly string[] = ['document', 'password', 'old', 'new', 'keyPem', 'certificatePem'];

function cleaned(value: unknown): unknown {
  if (typeof value === 'string') return printable(value);
  if (Array.isArray(value)) return value.map(cleaned);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, content]) => [key, KEPT_AS_GIVEN.includes(key) ? content : cleaned(content)]),
  );
}

/**
 * Converts every string in a request to one printable line before the route sees it. The request has already been
 * validated, so the recursion depth is bounded.
 */
export function cleanCallerTexts(app: FastifyInstance): void {
  app.addHook('preHandler', async (request) => {
    request.params = cleaned(request.params);
    request.query = cleaned(request.query);
    if (!request.routeOptions.config?.keepsBody) request.body = cleaned(request.body);
  });
}
