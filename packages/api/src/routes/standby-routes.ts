/** The routes that check the standby, reload a resource, and compare and copy `files`. */
import { ReloadedResources, type Standby, StandbyCheck } from '@nyx/contract';
import { NyxError, t } from '@nyx/foundation';
import { Type } from 'typebox';
import { Listing } from '../http/schemas.ts';
import { limitPerCaller } from '../server/caller-limit.ts';
import { requireResource } from '../server/command-route.ts';
import type { RoutePlugin } from '../server/route-options.ts';

const Push = Type.Object(
  { paths: Type.Array(Type.String()), revision: Type.String() },
  { additionalProperties: false },
);

export const standbyRoutes: RoutePlugin = async (app, { service, standby: given }) => {
  const limited = limitPerCaller(2, t`Two checks or reloads are already running for this caller.`);
  const standby = (): Standby => {
    if (given) return given;
    throw new NyxError('NYX_CLUSTER_NOT_READY', t`this node does not have the cluster state yet`);
  };
  // Bytes are not rendered for the reader, so a file's name stays as it is.
  const asBytes = (value: object): Buffer => Buffer.from(JSON.stringify(value));

  app.post(
    '/checks',
    {
      schema: {
        operationId: 'checkStandby',
        summary: 'Check on each online node the resources that it would take over',
        description: 'Takes at most 20 seconds. The status has the failed checks too, but can be minutes behind.',
        tags: ['status'],
        response: { 200: Listing('checks', StandbyCheck) },
      },
    },
    async ({ caller }) => ({ checks: await limited(caller, () => standby().check()) }),
  );

  app.post(
    '/resources/:id/reload',
    {
      schema: {
        operationId: 'reloadResource',
        summary: 'Test the configuration of nginx, Apache or a systemd unit, and reload it',
        description: 'For a group, reloads the members that can. If a test fails on any node, nothing is reloaded.',
        tags: ['resources'],
        params: Type.Object({ id: Type.String() }),
        response: { 200: ReloadedResources },
      },
    },
    async ({ caller, params }) => {
      requireResource(service, params.id);
      return limited(caller, () => standby().reload(params.id));
    },
  );

  app.get('/files', { schema: { hide: true, operationId: 'compareFiles' } }, async (_request, reply) =>
    reply.type('application/json').send(asBytes(await standby().compareFiles())),
  );

  app.post('/files/push', { schema: { hide: true, operationId: 'pushFiles', body: Push } }, async ({ body }, reply) =>
    reply.type('application/json').send(asBytes(await standby().pushFiles(body.paths, body.revision))),
  );
};
