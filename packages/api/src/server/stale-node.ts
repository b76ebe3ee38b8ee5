/**
 * Keeps remote clients from making lasting changes on a node that has restarted alone. Such a node may still accept a revoked
 * credential, and a deleted administrator must not make its stale state, or a secret of their choice, win on all nodes.
 */
import type { ClusterService } from '@nyx/contract';
import { NyxError, t } from '@nyx/foundation';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { isForwarded } from './access.ts';

/** The routes whose effect lasts and needs no quorum, with the command that root runs instead. */
const LOCAL_COMMANDS: Readonly<Record<string, string>> = {
  'POST /api/v1/recovery': 'nyxctl recover',
  'PUT /api/v1/secrets/:name': 'nyxctl secret set NAME',
  'DELETE /api/v1/secrets/:name': 'nyxctl secret remove NAME',
  'PUT /api/v1/certificate': 'nyxctl certificate install --cert FILE --key FILE',
  'DELETE /api/v1/certificate': 'nyxctl certificate remove',
  'PUT /api/v1/ring/expected-votes': 'nyxctl votes expect VOTES',
};

/** Returns why the client of `request` cannot call `route` now, or `null`. Can take as long as `service.recovery`. */
export async function staleNodeError(
  request: FastifyRequest,
  service: ClusterService,
  route: string,
): Promise<NyxError | null> {
  const command = LOCAL_COMMANDS[route];
  if (command === undefined || !isForwarded(request)) return null;
  const { needsRoot, seenBy } = await service.recovery();
  if (!needsRoot) return null;
  return new NyxError(
    'NYX_API_FORBIDDEN',
    t`Only root on ${seenBy} can make this change, because the node has restarted and may have missed the revocation of a credential.`,
    { remedy: t`Run as root on ${seenBy}: [[${seenBy}# ${command}]]` },
  );
}

/** Refuses the requests for which {@link staleNodeError} has an error. */
export function guardStaleNode(app: FastifyInstance, service: ClusterService): void {
  app.addHook('preHandler', async (request) => {
    const error = await staleNodeError(request, service, `${request.method} ${request.routeOptions.url}`);
    if (error) throw error;
  });
}
