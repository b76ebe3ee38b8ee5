/** Routes under `nodes`: list nodes, put them in or out of standby, fence them and power them on. */

import type { ClusterService } from '@nyx/contract';
import { Type } from 'typebox';
import { Listing } from '../http/schemas.ts';
import {
  ChangeQuery,
  COMMAND_RESPONSES,
  executeCommand,
  optionalBody,
  requireKnownNode,
  StopServices,
} from '../server/command-route.ts';
import type { RoutePlugin } from '../server/route-options.ts';

export const NodeParams = Type.Object({ name: Type.String() });
const Nodes = Type.Union([Type.Array(Type.String(), { minItems: 1 }), Type.Literal('all')], {
  description: 'The names of the nodes to put in or take out of standby, or `all`.',
});

type App = Parameters<RoutePlugin>[0];

const requireNodes = (service: ClusterService, nodes: readonly string[] | 'all'): void => {
  if (nodes !== 'all') for (const name of nodes) requireKnownNode(service, name);
};

function routesOfSeveralNodes(app: App, service: ClusterService): void {
  app.post(
    '/nodes/standby',
    {
      schema: {
        operationId: 'standbyNodes',
        summary: 'Put several nodes in standby, moving their resources away',
        description: 'Refused if a service would have no node left to run on, unless `stopServices` is true.',
        tags: ['nodes'],
        querystring: ChangeQuery,
        body: Type.Object({ nodes: Nodes, stopServices: StopServices }, { additionalProperties: false }),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ body, query }, reply) => {
      requireNodes(service, body.nodes);
      const stopServices = body.stopServices ?? false;
      return executeCommand(service, { type: 'standby', nodes: body.nodes, stopServices }, query, reply);
    },
  );

  app.post(
    '/nodes/unstandby',
    {
      schema: {
        operationId: 'unstandbyNodes',
        summary: 'Take several nodes out of standby',
        tags: ['nodes'],
        querystring: ChangeQuery,
        body: Type.Object({ nodes: Nodes }, { additionalProperties: false }),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ body, query }, reply) => {
      requireNodes(service, body.nodes);
      return executeCommand(service, { type: 'unstandby', nodes: body.nodes }, query, reply);
    },
  );
}

function routesOfOneNode(app: App, service: ClusterService): void {
  app.post(
    '/nodes/:name/standby',
    {
      schema: {
        operationId: 'standbyNode',
        summary: 'Put a node in standby, moving its resources away',
        description: 'Refused if a service would have no node left to run on, unless `stopServices` is true.',
        tags: ['nodes'],
        params: NodeParams,
        querystring: ChangeQuery,
        body: optionalBody(Type.Object({ stopServices: StopServices }, { additionalProperties: false })),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params, body, query }, reply) => {
      requireKnownNode(service, params.name);
      const stopServices = body?.stopServices ?? false;
      return executeCommand(service, { type: 'standby', nodes: [params.name], stopServices }, query, reply);
    },
  );

  app.post(
    '/nodes/:name/unstandby',
    {
      schema: {
        operationId: 'unstandbyNode',
        summary: 'Take a node out of standby',
        tags: ['nodes'],
        params: NodeParams,
        querystring: ChangeQuery,
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params, query }, reply) => {
      requireKnownNode(service, params.name);
      return executeCommand(service, { type: 'unstandby', nodes: [params.name] }, query, reply);
    },
  );
}

function fencingRoutes(app: App, service: ClusterService): void {
  app.post(
    '/nodes/:name/fence',
    {
      schema: {
        operationId: 'fenceNode',
        summary: 'Fence a node',
        description:
          "The node's resources are interrupted without warning and fail over. `confirm` must repeat the node name.",
        tags: ['nodes'],
        params: NodeParams,
        querystring: ChangeQuery,
        body: Type.Object({ confirm: Type.String() }, { additionalProperties: false }),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params, body, query }, reply) => {
      requireKnownNode(service, params.name);
      return executeCommand(service, { type: 'fence', node: params.name, confirm: body.confirm }, query, reply);
    },
  );

  app.post(
    '/nodes/:name/power-on',
    {
      schema: {
        operationId: 'powerOnNode',
        summary: 'Power a fenced node on',
        description:
          'Refused while a fencing of the node is unsettled. `device` selects a fencing level; the default is the level that fenced the node. ' +
          '`wait` waits for the result of the device, but not for the boot.',
        tags: ['nodes'],
        params: NodeParams,
        querystring: ChangeQuery,
        body: optionalBody(Type.Object({ device: Type.Optional(Type.String()) }, { additionalProperties: false })),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params, body, query }, reply) => {
      requireKnownNode(service, params.name);
      return executeCommand(service, { type: 'power-on', node: params.name, ...body }, query, reply);
    },
  );
}

export const nodeRoutes: RoutePlugin = async (app, { service }) => {
  app.get(
    '/nodes',
    {
      schema: {
        operationId: 'listNodes',
        summary: 'List the configured nodes',
        tags: ['nodes'],
        response: { 200: Listing('nodes', Type.Ref('NodeStatus')) },
      },
    },
    async () => ({ nodes: service.status().nodes }),
  );
  routesOfSeveralNodes(app, service);
  routesOfOneNode(app, service);
  fencingRoutes(app, service);
};

export const attributeRoutes: RoutePlugin = async (app, { service }) => {
  app.get(
    '/attributes',
    {
      schema: {
        operationId: 'listAttributes',
        summary: 'List the node attributes set by operators and agents',
        tags: ['status'],
        response: { 200: Listing('attributes', Type.Ref('NotedAttribute')) },
      },
    },
    async () => ({
      attributes: service
        .monitoring()
        .nodes.flatMap(({ name: node, attributes }) =>
          Object.entries(attributes).map(([name, value]) => ({ node, name, value })),
        ),
    }),
  );
};
