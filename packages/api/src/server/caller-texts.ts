/**
 * Sanitizes the strings in every request. Names, reasons and origins end up in logs, the event log and terminals, where
 * a line break or escape sequence could forge output, and where a credential must never appear.
 */
import { firstLookAlike, hasCredential, NyxError, printable, t } from '@nyx/foundation';
import type { FastifyInstance } from 'fastify';

declare module 'fastify' {
  interface FastifyContextConfig {
    /** True if the body is data that must be stored exactly. Programs that display the data sanitize it. */
    keepsBody?: boolean;
  }
}

/**
 * Fields that are not sanitized. The configuration parser rejects control characters itself, with their position, and
 * passwords, sign-in codes and PEM texts are never displayed.
 */
const KEPT_AS_GIVEN: readonly string[] = ['document', 'password', 'old', 'new', 'code', 'keyPem', 'certificatePem'];

/** The settings of a draft. A credential among their values is stored as a secret. */
const SETTINGS = 'set';

function refuseCredential(text: string): void {
  if (!hasCredential(text)) return;
  throw new NyxError(
    'NYX_API_INVALID_REQUEST',
    t`The request has a token, an invitation, a session or a sign-in code in a place that would be recorded.`,
    { remedy: t`Use its name instead. To revoke a token by its value, run: [[nyxctl token remove -]]` },
  );
}

/** Sanitizing would turn such a character into a space, and the agent would get a value that the user did not see. */
function refuseInvisible(setting: string): void {
  const found = firstLookAlike(/\p{Cf}/u.exec(setting)?.[0] ?? '');
  if (found)
    throw new NyxError('NYX_CONFIG_LOOK_ALIKE', t`A value has an invisible character: ${found.name}.`, {
      remedy: t`Type the value again instead of pasting it.`,
    });
}

function cleaned(value: unknown, mayBeSecret = false): unknown {
  if (typeof value === 'string' && !mayBeSecret) refuseCredential(printable(value));
  if (typeof value === 'string' && mayBeSecret) refuseInvisible(value);
  if (typeof value === 'string') return printable(value);
  if (Array.isArray(value)) return value.map((each) => cleaned(each));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, content]) => {
      refuseCredential(key);
      return [key, KEPT_AS_GIVEN.includes(key) ? content : cleaned(content, mayBeSecret || key === SETTINGS)];
    }),
  );
}

/**
 * Converts every string in a request to one printable line before the route sees it, and refuses a credential. The request has already been
 * validated, so the recursion depth is bounded.
 */
export function cleanCallerTexts(app: FastifyInstance): void {
  app.addHook('preHandler', async (request) => {
    request.params = cleaned(request.params);
    request.query = cleaned(request.query);
    if (!request.routeOptions.config?.keepsBody) request.body = cleaned(request.body);
  });
}
