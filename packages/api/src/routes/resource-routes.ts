/** Routes under `resources`: list, show, move, stop, start, restart and clean up resources. */

import { type ClusterService, type JournalEntry, ResourceDetails } from '@nyx/contract';
import { isNyxError, NyxError, t } from '@nyx/foundation';
import { Type } from 'typebox';
import { arrivalsOf } from '../http/arrivals.ts';
import { forReader } from '../http/language.ts';
import { Listing } from '../http/schemas.ts';
import {
  ChangeQuery,
  COMMAND_RESPONSES,
  executeCommand,
  optionalBody,
  requireKnownNode,
  requireResource,
} from '../server/command-route.ts';
import type { RoutePlugin } from '../server/route-options.ts';

const ResourceParams = Type.Object({ id: Type.String() });
const NodeChoice = (description: string) =>
  Type.Union([
    Type.Object(
      { node: Type.Optional(Type.Union([Type.String(), Type.Null()], { description })) },
      { additionalProperties: false },
    ),
    Type.Null(),
  ]);
const CleanupBody = optionalBody(
  Type.Object(
    {
      node: Type.Optional(
        Type.Union([Type.String(), Type.Null()], {
          description: 'The node on which to clear failures. If null or omitted, all nodes.',
        }),
      ),
      acceptDataLoss: Type.Optional(
        Type.Boolean({ description: 'Proceed even if a replica that has missed writes could be promoted.' }),
      ),
    },
    { additionalProperties: false },
  ),
);
const STALE_REPLICA_RULE = 'Refused if it could promote a stale replica, unless `acceptDataLoss` is true.';

type App = Parameters<RoutePlugin>[0];

const OPERATIONS_MAX = 10;

const isNotableResult = ({ kind, data }: JournalEntry): boolean =>
  kind === 'operation-finished'
    ? data.operation !== 'monitor' && data.operation !== 'notify'
    : kind === 'failure' || kind === 'launch-failed';

function detailsRoute(app: App, service: ClusterService): void {
  app.get(
    '/resources/:id',
    {
      schema: {
        operationId: 'getResource',
        summary: 'Get the details of a resource, group or clone',
        description: "The agent's output needs the role operator, and is at `resources/{id}/logs`.",
        tags: ['resources'],
        params: ResourceParams,
        response: { 200: ResourceDetails },
      },
    },
    async (request) => {
      const {
        caller,
        params: { id },
      } = request;
      // Otherwise a script would conclude that the resource does not exist.
      if (service.configurationDocument().version === 0)
        throw new NyxError('NYX_CLUSTER_NOT_READY', t`this node has not received the cluster state yet`);
      const definition = await service.resourceDefinition(id, caller);
      // The other details are still useful on a node that waits for its peers, and so cannot run the scheduler.
      const placement = await forReader(request, () => service.why(id, caller)).catch((error) => {
        if (!isNyxError(error)) throw error;
      });
      const [status, events] = forReader(request, () => [service.status(), service.eventsAfter(0)] as const);
      const resources = status.resources.filter((each) => each.id === id || each.group === id);
      const isOwn = ({ resource }: { readonly resource: string | null }): boolean =>
        resources.some((each) => each.id === resource?.split(':')[0]);
      return {
        id,
        ...definition,
        resources,
        failures: status.failures.filter(isOwn),
        placement: placement ?? null,
        arrivals: arrivalsOf(events, resources),
        operations: events.filter(isNotableResult).filter(isOwn).slice(-OPERATIONS_MAX).reverse(),
      };
    },
  );
}

function moveRoute(app: App, service: ClusterService): void {
  app.post(
    '/resources/:id/move',
    {
      schema: {
        operationId: 'moveResource',
        summary: 'Move a resource or group',
        description: 'The resource is moved once; no location constraint is left behind.',
        tags: ['resources'],
        params: ResourceParams,
        querystring: ChangeQuery,
        body: NodeChoice(
          'The destination node. If null or omitted, the cluster picks the best node other than the current one.',
        ),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params, body, query }, reply) => {
      requireResource(service, params.id);
      const node = body?.node ?? null;
      if (node !== null) requireKnownNode(service, node);
      return executeCommand(service, { type: 'move', resource: params.id, node }, query, reply);
    },
  );
}

const LIFECYCLE_TEXTS = {
  stop: ['Stop a resource', 'The resource stays stopped until `start` is called, even if the configuration changes.'],
  start: [
    'Start a stopped resource',
    'Undoes an earlier `stop` request for the resource and, for a group, for all its members.',
  ],
  restart: ['Restart a resource', 'With `wait=settled`, responds once the resource has stopped and started again.'],
} as const;

function lifecycleRoute(app: App, service: ClusterService, type: keyof typeof LIFECYCLE_TEXTS): void {
  const [summary, description] = LIFECYCLE_TEXTS[type];
  app.post(
    `/resources/:id/${type}`,
    {
      schema: {
        operationId: `${type}Resource`,
        summary,
        description,
        tags: ['resources'],
        params: ResourceParams,
        querystring: ChangeQuery,
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params, query }, reply) => {
      requireResource(service, params.id);
      return executeCommand(service, { type, resource: params.id }, query, reply);
    },
  );
}

function cleanupRoutes(app: App, service: ClusterService): void {
  app.post(
    '/resources/:id/cleanup',
    {
      schema: {
        operationId: 'cleanupResource',
        summary: 'Clear the failures of a resource',
        description: STALE_REPLICA_RULE,
        tags: ['resources'],
        params: ResourceParams,
        querystring: ChangeQuery,
        body: CleanupBody,
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params, body, query }, reply) => {
      requireResource(service, params.id);
      const node = body?.node ?? null;
      if (node !== null) requireKnownNode(service, node);
      const consent = body?.acceptDataLoss && { acceptDataLoss: true };
      return executeCommand(service, { type: 'cleanup', resource: params.id, node, ...consent }, query, reply);
    },
  );

  app.post(
    '/cleanup',
    {
      schema: {
        operationId: 'cleanupAll',
        summary: 'Clear the failures of all resources',
        description: STALE_REPLICA_RULE,
        tags: ['resources'],
        querystring: ChangeQuery,
        body: CleanupBody,
        response: COMMAND_RESPONSES,
      },
    },
    async ({ body, query }, reply) => {
      const node = body?.node ?? null;
      if (node !== null) requireKnownNode(service, node);
      // Trusting a device that has reported a false fencing can run a service twice, so that needs an administrator.
      const limit = reply.request.principal?.role === 'administrator' ? {} : { skipsFenceDevices: true as const };
      const consent = body?.acceptDataLoss && { acceptDataLoss: true };
      return executeCommand(service, { type: 'cleanup', resource: null, node, ...limit, ...consent }, query, reply);
    },
  );
}

export const resourceRoutes: RoutePlugin = async (app, { service }) => {
  app.get(
    '/resources',
    {
      schema: {
        operationId: 'listResources',
        summary: 'List the configured resources',
        tags: ['resources'],
        response: { 200: Listing('resources', Type.Ref('ResourceStatus')) },
      },
    },
    async () => ({ resources: service.status().resources }),
  );
  detailsRoute(app, service);
  moveRoute(app, service);
  for (const type of ['stop', 'start', 'restart'] as const) lifecycleRoute(app, service, type);
  cleanupRoutes(app, service);
};
