/** Routes under `configuration`: get the current configuration and its history; check, preview or apply a new one. */

import type { ClusterService, ConfigurationChange } from '@nyx/contract';
import { decodeText, forAnyReader, t } from '@nyx/foundation';
import { Type } from 'typebox';
import { forReader } from '../http/language.ts';
import { CONFIGURATION_BYTES_MAX } from '../http/messages.ts';
import { Listing } from '../http/schemas.ts';
import { ChangeQuery, COMMAND_RESPONSES, executeCommand } from '../server/command-route.ts';
import { isAdministrator, visibleConfiguration } from '../server/redaction.ts';
import type { RoutePlugin } from '../server/route-options.ts';

const YAML = 'application/yaml';
const Document = Type.String({ description: 'The whole configuration file, as YAML.' });
const Origin = Type.Optional(
  Type.String({
    minLength: 1,
    maxLength: 4096,
    description:
      'The name to use for the configuration in messages, such as a file name. The console sends `@console`.',
  }),
);
const Base = Type.Optional(
  Type.Integer({
    minimum: 0,
    description:
      'The configuration version that this change is based on. The change is refused if there is a newer version.',
  }),
);

/** Names a configuration in messages. The name is stored with the change. */
const originOf = (given: string | undefined): string =>
  forAnyReader(() => (given === '@console' ? t`the console` : (given ?? t`the request`)));

type App = Parameters<RoutePlugin>[0];

function showRoute(app: App, service: ClusterService): void {
  app.get(
    '/configuration',
    {
      schema: {
        operationId: 'getConfiguration',
        summary: 'Get the current configuration',
        description: `With \`Accept: ${YAML}\`, returns only the YAML file. Only administrators see inline secrets, comments and the digest.`,
        tags: ['configuration'],
        response: { 200: Type.Ref('CurrentConfiguration') },
      },
    },
    async (request, reply) => {
      const configuration = await visibleConfiguration(service, request, service.configurationDocument());
      if (!(request.headers.accept ?? '').includes(YAML)) return configuration;
      reply.type(`${YAML}; charset=utf-8`).serializer((document: unknown) => String(document));
      return configuration.document as never;
    },
  );
}

type Described = Partial<Pick<ConfigurationChange, 'origin' | 'base'>>;

/**
 * Builds the change from a request. If the body is the YAML file itself, `origin` and `base` come from the query
 * string.
 */
function changeOf(body: Described & { document: string }, query: Described): ConfigurationChange {
  const origin = originOf(body.origin ?? query.origin);
  const base = body.base ?? query.base;
  return { document: body.document, origin, ...(base === undefined ? {} : { base }) };
}

function applyRoute(app: App, service: ClusterService): void {
  app.put(
    '/configuration',
    {
      bodyLimit: CONFIGURATION_BYTES_MAX,
      schema: {
        operationId: 'putConfiguration',
        summary: 'Apply a configuration',
        description:
          `The body is JSON, or the file itself as \`${YAML}\` with \`origin\` and \`base\` in the query string. ` +
          'A version comment from `nyxctl config show` in the file counts like `base`. ' +
          'In a two-node cluster, refused while the peer is absent and neither fenced nor known to have stopped.',
        tags: ['configuration'],
        querystring: Type.Object(
          { ...ChangeQuery.properties, origin: Origin, base: Base },
          { additionalProperties: false },
        ),
        body: Type.Object({ document: Document, origin: Origin, base: Base }, { additionalProperties: false }),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ body, query }, reply) => {
      return executeCommand(service, { type: 'configure', ...changeOf(body, query) }, query, reply);
    },
  );
}

function checkRoute(app: App, service: ClusterService): void {
  app.post(
    '/configuration/check',
    {
      bodyLimit: CONFIGURATION_BYTES_MAX,
      schema: {
        operationId: 'checkConfiguration',
        summary: 'Validate a configuration without applying it',
        description: "The host's agents and files are checked only for administrators.",
        tags: ['configuration'],
        querystring: Type.Object({ origin: Origin }, { additionalProperties: false }),
        body: Type.Object({ document: Document, origin: Origin }, { additionalProperties: false }),
        response: { 200: Type.Ref('ConfigurationCheck') },
      },
    },
    async ({ body, query, caller }, { request }) =>
      forReader(request, () =>
        service.checkConfiguration(
          body.document,
          originOf(body.origin ?? query.origin),
          caller,
          isAdministrator(request) ? 'host' : 'document',
        ),
      ),
  );
}

const PLAN_SCHEMA = {
  tags: ['configuration'],
  querystring: Type.Object({ origin: Origin, base: Base }, { additionalProperties: false }),
  body: Type.Object({ document: Document, origin: Origin, base: Base }, { additionalProperties: false }),
  response: { 200: Type.Ref('ConfigurationPlan') },
};

function planRoutes(app: App, service: ClusterService): void {
  app.post(
    '/configuration/plan',
    {
      bodyLimit: CONFIGURATION_BYTES_MAX,
      schema: {
        operationId: 'planConfiguration',
        summary: 'Preview which resources a configuration would stop, start and move',
        ...PLAN_SCHEMA,
      },
    },
    async ({ body, query, caller, headers }) =>
      forReader({ headers }, () => service.planConfiguration(changeOf(body, query), caller)),
  );

  app.post(
    '/configuration/validate-all',
    {
      bodyLimit: CONFIGURATION_BYTES_MAX,
      schema: {
        operationId: 'validateWithAgents',
        summary: 'Plan a configuration, and run the validate-all action of its new and changed resources',
        description: 'The agents run as root on this node, and some change the host. Audited as a change.',
        ...PLAN_SCHEMA,
      },
    },
    async ({ body, query, caller, headers }) =>
      forReader({ headers }, () => service.validateWithAgents(changeOf(body, query), caller)),
  );
}

function historyRoutes(app: App, service: ClusterService): void {
  app.get(
    '/configuration/versions',
    {
      schema: {
        operationId: 'listConfigurationVersions',
        summary: 'List the configuration history, with the author and reason of each version',
        description: 'Lists the newest configuration version first. Only a limited number of versions is kept.',
        tags: ['configuration'],
        response: { 200: Listing('versions', Type.Ref('ConfigurationRevision')) },
      },
    },
    async () => ({ versions: [...service.configurationHistory()] }),
  );

  app.get(
    '/configuration/versions/:version',
    {
      schema: {
        operationId: 'getConfigurationVersion',
        summary: 'Get a specific version of the configuration from the history',
        tags: ['configuration'],
        params: Type.Object({ version: Type.Integer({ minimum: 1 }) }),
        response: { 200: Type.Ref('RevisionWithDocument') },
      },
    },
    async (request) => visibleConfiguration(service, request, service.configurationAt(request.params.version)),
  );
}

export const configurationRoutes: RoutePlugin = async (app, { service }) => {
  app.addContentTypeParser(
    YAML,
    { parseAs: 'buffer', bodyLimit: CONFIGURATION_BYTES_MAX },
    async (_request: unknown, body: Buffer) => ({
      document: decodeText(body, t`the request body`),
    }),
  );
  showRoute(app, service);
  applyRoute(app, service);
  checkRoute(app, service);
  planRoutes(app, service);
  historyRoutes(app, service);
};
