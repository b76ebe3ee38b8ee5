/** Routes under `resources`: list, move, stop, start, restart and clean up resources. */
import type { ClusterService } from '@nyx/crm/contract';
import { Type } from 'typebox';
import {
  ChangeQuery,
  COMMAND_RESPONSES,
  carryOutCommand,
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

type App = Parameters<RoutePlugin>[0];

function moveRoute(app: App, service: ClusterService): void {
  app.post(
    '/resources/:id/move',
    {
      schema: {
        operationId: 'moveResource',
        summary: 'Move a resource, or the group it names',
        description: 'A request that ends when it is done: no constraint remains.',
        tags: ['resources'],
        params: ResourceParams,
        querystring: ChangeQuery,
        body: NodeChoice('Where to; null or left out: away from where it is, to the best other node.'),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params, body, query }, reply) => {
      requireResource(service, params.id);
      const node = body?.node ?? null;
      if (node !== null) requireKnownNode(service, node);
      return carryOutCommand(service, { type: 'move', resource: params.id, node }, query, reply);
    },
  );
}

const HOLDING = {
  stop: ['Stop a resource', 'It is kept stopped until it is started by `start`, whatever else is changed meanwhile.'],
  start: ['Start a resource that was stopped', 'It ends what `stop` said of the resource, and of everything in it.'],
  restart: ['Stop a resource and start it again', 'With `wait=settled` the answer comes once both are done.'],
} as const;

function holdingRoute(app: App, service: ClusterService, type: keyof typeof HOLDING): void {
  const [summary, description] = HOLDING[type];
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
      return carryOutCommand(service, { type, resource: params.id }, query, reply);
    },
  );
}

function cleanupRoutes(app: App, service: ClusterService): void {
  app.post(
    '/resources/:id/cleanup',
    {
      schema: {
        operationId: 'cleanupResource',
        summary: 'Forget the failures of a resource',
        tags: ['resources'],
        params: ResourceParams,
        querystring: ChangeQuery,
        body: NodeChoice('Where; null or left out: on every node.'),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params, body, query }, reply) => {
      requireResource(service, params.id);
      const node = body?.node ?? null;
      if (node !== null) requireKnownNode(service, node);
      return carryOutCommand(service, { type: 'cleanup', resource: params.id, node }, query, reply);
    },
  );

  app.post(
    '/cleanup',
    {
      schema: {
        operationId: 'cleanupAll',
        summary: 'Forget the failures of every resource',
        tags: ['resources'],
        querystring: ChangeQuery,
        body: NodeChoice('Where; null or left out: on every node.'),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ body, query }, reply) => {
      const node = body?.node ?? null;
      if (node !== null) requireKnownNode(service, node);
      return carryOutCommand(service, { type: 'cleanup', resource: null, node }, query, reply);
    },
  );
}

export const resourceRoutes: RoutePlugin = async (app, { service }) => {
  app.get(
    '/resources',
    {
      schema: {
        operationId: 'listResources',
        summary: 'Every resource of the configuration',
        tags: ['resources'],
        response: { 200: Type.Array(Type.Ref('ResourceStatus')) },
      },
    },
    async () => service.status().resources,
  );
  moveRoute(app, service);
  for (const type of ['stop', 'start', 'restart'] as const) holdingRoute(app, service, type);
  cleanupRoutes(app, service);
};
