/** The route from which `nyxctl backup` gets password hashes and the secrets of all hosts. Only root's socket serves it. */
import { NyxError, t } from '@nyx/foundation';
import type { RoutePlugin } from '../server/route-options.ts';

export const backupRoutes: RoutePlugin = async (app, { collectBackup }) => {
  app.get('/backup', { schema: { hide: true } }, async (_request, reply) => {
    if (!collectBackup) throw new NyxError('NYX_API_UNKNOWN_ROUTE', t`There is no route ${'GET'} ${'/api/v1/backup'}.`);
    // Bytes are not rendered for the reader, so the messages in the events can still be translated after a restore.
    return reply.type('application/json').send(Buffer.from(JSON.stringify(await collectBackup())));
  });
};
