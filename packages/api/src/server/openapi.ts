/**
 * The fixed parts of the OpenAPI document, and additions that the route schemas cannot express: the error response
 * common to all operations, media types other than JSON, and stability.
 */
import type { FastifyDynamicSwaggerOptions } from '@fastify/swagger';
import { STABLE_OPERATIONS } from '@nyx/foundation/stable-interfaces';
import { VERSION } from '@nyx/foundation/version';
import { accessOf } from '../access/route-table.ts';
import { type JsonSchema, publishedSchema, stability } from './published-schema.ts';

export const OPENAPI_BASE: NonNullable<FastifyDynamicSwaggerOptions['openapi']> = {
  openapi: '3.1.0',
  info: {
    title: 'Nyx',
    version: VERSION,
    summary: 'The Nyx API. Any node can report the state of the cluster and accept changes to it.',
    description:
      'Locally, root uses the Unix socket `/run/nyx/api.sock` without a token. Remote clients use TLS on port 2224 ' +
      'with a bearer token and a pinned certificate fingerprint. Errors are returned as ' +
      '`application/problem+json` with a code from the error catalog. Every 1.x release keeps the operations ' +
      'with `x-stability: stable`, and those fields of their responses that have it too. All others may change. ' +
      'Clients must ignore unknown fields, and expect other values than those in `x-extensible-enum`.',
    license: { name: 'Apache-2.0', identifier: 'Apache-2.0' },
  },
  servers: [{ url: 'https://{node}:2224', variables: { node: { default: 'localhost' } } }],
  tags: [
    { name: 'status', description: 'The overall status of the cluster.' },
    { name: 'nodes', description: 'The configured nodes, online or not.' },
    { name: 'resources', description: 'The resources and where they run.' },
    { name: 'events', description: 'The event log, in the same order on every node.' },
    { name: 'configuration', description: 'The cluster configuration and its history.' },
    { name: 'reasons', description: 'Explanations of resource placement, and what-if queries. Read-only.' },
    { name: 'simulation', description: 'Simulations of scenarios. Read-only.' },
    { name: 'this node', description: 'The node that serves the request.' },
    {
      name: 'ring',
      description: 'The ring process (membership and messaging layer) of the node that serves the request.',
    },
    { name: 'registry', description: 'The in-memory keys of the node that serves the request.' },
    { name: 'users', description: 'Cluster user accounts, which are valid on every node.' },
    { name: 'tokens', description: 'Tokens for remote access to the API, which are valid on every node.' },
    { name: 'operation', description: 'Endpoints for monitoring tools and other programs.' },
  ],
  components: {
    securitySchemes: {
      token: {
        type: 'http',
        scheme: 'bearer',
        description: 'Create a token with `nyxctl token create NAME`, or sign in.',
      },
    },
  },
  security: [{ token: [] }],
};

type Content = Record<string, { schema: JsonSchema }>;

export interface Operation {
  operationId: string;
  parameters?: readonly { in: string; name: string; required: boolean; schema: JsonSchema }[];
  requestBody?: { content: Content };
  responses?: Record<string, { description?: string; content?: Content }>;
  security?: readonly { token: readonly string[] }[];
  'x-stability'?: string;
}

export interface OpenApiDocument {
  info: object;
  paths: Record<string, Record<string, Operation>>;
  components: { schemas: Record<string, JsonSchema> };
}

const TEXT = { schema: { type: 'string' } };
/** The media types of an operation's success response, in addition to or instead of JSON. */
const OTHER_ANSWERS: Readonly<Record<string, { readonly types: readonly string[]; readonly json: boolean }>> = {
  getStatus: { types: ['text/event-stream'], json: true },
  listEvents: { types: ['text/event-stream'], json: true },
  listRegistry: { types: ['text/event-stream'], json: true },
  getConfiguration: { types: ['application/yaml'], json: true },
  getMetrics: { types: ['text/plain'], json: false },
};
const YAML_BODIES: readonly string[] = ['putConfiguration', 'checkConfiguration'];

const PROBLEM_RESPONSE = {
  description: 'The request was rejected or failed. `code` identifies the error and `remedy` says how to fix it.',
  content: { 'application/problem+json': { schema: { $ref: '#/components/schemas/Problem' } } },
};

function completeOperation(operation: Operation): void {
  const id = operation.operationId;
  const responses = operation.responses ?? {};
  const other = OTHER_ANSWERS[id];
  const good = responses['200'];
  if (other !== undefined && good !== undefined) {
    good.content = {
      ...(other.json ? good.content : {}),
      ...Object.fromEntries(other.types.map((type) => [type, TEXT])),
    };
  }
  for (const response of Object.values(responses)) {
    response.content &&= Object.fromEntries(
      Object.entries(response.content).map(([type, { schema }]) => [type, { schema: publishedSchema(schema, id) }]),
    );
    if (response.description === undefined || response.description === 'Default Response') {
      response.description = 'Success.';
    }
  }
  if (YAML_BODIES.includes(id) && operation.requestBody !== undefined) {
    operation.requestBody.content['application/yaml'] = TEXT;
  }
  operation.responses = { ...responses, default: PROBLEM_RESPONSE };
  Object.assign(operation, stability(STABLE_OPERATIONS.includes(id)));
}

/** Adds the information that route schemas cannot express to the generated OpenAPI document. */
export function completeDocument<Document extends object>(document: Document): Document {
  const { paths, components } = document as OpenApiDocument;
  // Only responses refer to the named schemas.
  for (const [name, schema] of Object.entries(components.schemas))
    components.schemas[name] = publishedSchema(schema, name);
  for (const [path, operations] of Object.entries(paths)) {
    for (const [method, operation] of Object.entries(operations)) {
      completeOperation(operation);
      const access = accessOf(method.toUpperCase(), path.replaceAll(/\{(\w+)\}/g, ':$1'));
      operation.security = access === 'public' ? [] : [{ token: [access === 'viewer or peer' ? 'viewer' : access] }];
    }
  }
  return document;
}
