/** Routes that act on the local node: leave the cluster, announce a restart, and get the TLS certificate. */
import { RESTART_WITHIN_MAX_MS, RESTART_WITHIN_MIN_MS } from '@nyx/crm/contract';
import { Type } from 'typebox';
import {
  ChangeQuery,
  COMMAND_RESPONSES,
  carryOutCommand,
  optionalBody,
  StopServices,
} from '../server/command-route.ts';
import type { RoutePlugin } from '../server/route-options.ts';

export const localNodeRoutes: RoutePlugin = async (app, { service, certificate }) => {
  app.post(
    '/leave',
    {
      schema: {
        operationId: 'leaveCluster',
        summary: 'Move everything off this node and leave the cluster',
        description:
          'The service on this node ends afterwards; its peers know that it left and do not fence it. Refused where a service ' +
          'would then run nowhere, unless `stopServices` is true.',
        tags: ['this node'],
        querystring: ChangeQuery,
        body: optionalBody(Type.Object({ stopServices: StopServices }, { additionalProperties: false })),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ body, query }, reply) =>
      carryOutCommand(service, { type: 'leave', stopServices: body?.stopServices ?? false }, query, reply),
  );

  app.post(
    '/announce-restart',
    {
      schema: {
        operationId: 'announceRestart',
        summary: 'Tell the peers that nyxd on this node is about to be restarted',
        description:
          'Resources stay as they are. If this node falls silent within `withinMs`, its peers isolate it only once that ' +
          'time is over; until then nothing is taken over from it, also if it dies. Refused without fencing.',
        tags: ['this node'],
        querystring: ChangeQuery,
        body: Type.Object(
          { withinMs: Type.Integer({ minimum: RESTART_WITHIN_MIN_MS, maximum: RESTART_WITHIN_MAX_MS }) },
          { additionalProperties: false },
        ),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ body, query }, reply) =>
      carryOutCommand(service, { type: 'announce-restart', withinMs: body.withinMs }, query, reply),
  );

  app.get(
    '/certificate',
    {
      schema: {
        operationId: 'getCertificate',
        summary: 'The fingerprint by which this node is known over TLS',
        tags: ['this node'],
        response: { 200: Type.Ref('CertificateView') },
      },
    },
    async () => certificate(),
  );
};
