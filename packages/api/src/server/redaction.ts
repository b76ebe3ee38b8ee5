/**
 * Hides the configuration's inline secrets from every principal below administrator.
 *
 * Responses are not searched for the secrets themselves. Many responses repeat a part of the request, so a viewer could
 * send guesses and see which one is redacted. Agent output is redacted earlier, before it enters the cluster state.
 */
import type { ClusterService } from '@nyx/contract';
import type { FastifyInstance, FastifyRequest } from 'fastify';

/** A digest as a JSON field, and abbreviated in the reason why a node was refused or in the name of a diverged file. */
const DIGEST = /("digest":")[0-9a-f]+| ?[(（][0-9a-f]{12}[)）]|-[0-9a-f]{12}(?=\.yaml)/g;

export const isAdministrator = ({ principal }: FastifyRequest): boolean => principal?.role === 'administrator';

/** Returns a stored configuration as the principal may see it. Rejects if the query worker cannot redact it. */
export async function visibleConfiguration<Stored extends { readonly document: string }>(
  service: ClusterService,
  request: FastifyRequest,
  stored: Stored,
): Promise<Stored> {
  if (isAdministrator(request)) return stored;
  return { ...stored, document: await service.redactDocument(stored.document, request.caller) };
}

/**
 * Returns a serialized response or event as the principal may see it. A digest of the configuration would let a viewer
 * test guesses of a password offline. A joining node gets its files unchanged.
 */
export const visibleText = (request: FastifyRequest, text: string): string =>
  isAdministrator(request) || request.principal?.credential.kind === 'invitation' ? text : text.replace(DIGEST, '$1');

/** Applies {@link visibleText} to every response except event streams, which bypass Fastify. */
export function hideDigests(app: FastifyInstance): void {
  app.addHook('onSend', (request, _reply, payload, done) =>
    done(null, typeof payload === 'string' ? visibleText(request, payload) : payload),
  );
}
