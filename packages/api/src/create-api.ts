/**
 * Builds the API application: routes, authorization, error handling and the OpenAPI document. It does not listen; see
 * `io/start-api.ts`. Tests call it through `inject()`.
 */

import swagger from '@fastify/swagger';
import { type TypeBoxTypeProvider, TypeBoxValidatorCompiler } from '@fastify/type-provider-typebox';
import * as contract from '@nyx/contract';
import { decodeText, joinSentences, type Log, NyxError, nearestWord, t, translatedResponse } from '@nyx/foundation';
import fastify, { type FastifyInstance, type FastifyRequest } from 'fastify';
import { rateLimit } from './access/rate-limit.ts';
import { auditRequests } from './audit/audit-requests.ts';
import { forReader, withPreferredMarks } from './http/language.ts';
import { BODY_BYTES_MAX } from './http/messages.ts';
import { pathOf, sendProblem } from './http/problem.ts';
import * as schemas from './http/schemas.ts';
import { acknowledgmentRoutes } from './routes/acknowledgment-routes.ts';
import { auditRoutes } from './routes/audit-routes.ts';
import { backupRoutes } from './routes/backup-routes.ts';
import { certificateRoutes } from './routes/certificate-routes.ts';
import { configurationRoutes } from './routes/configuration-routes.ts';
import { databaseRoutes } from './routes/database-routes.ts';
import { doctorRoutes } from './routes/doctor-routes.ts';
import { drbdRoutes } from './routes/drbd-routes.ts';
import { entryRoutes } from './routes/entry-routes.ts';
import { agentRoutes, testRoutes } from './routes/equipment-routes.ts';
import { eventRoutes } from './routes/event-routes.ts';
import { explanationRoutes } from './routes/explanation-routes.ts';
import { failoverTestRoutes } from './routes/failover-test-routes.ts';
import { handoverRoutes } from './routes/handover-routes.ts';
import { healthRoutes } from './routes/health-routes.ts';
import { incidentRoutes } from './routes/incident-routes.ts';
import { joiningRoutes } from './routes/joining-routes.ts';
import { localNodeRoutes } from './routes/local-node-routes.ts';
import { logRoutes } from './routes/log-routes.ts';
import { maintenanceRoutes } from './routes/maintenance-routes.ts';
import { attributeRoutes, nodeRoutes } from './routes/node-routes.ts';
import { dataRecoveryRoutes, recoveryRoutes } from './routes/recovery-routes.ts';
import { RegistryEntrySchema, registryReadRoutes, registryWriteRoutes } from './routes/registry-routes.ts';
import { reportRoutes } from './routes/report-routes.ts';
import { resourceRoutes } from './routes/resource-routes.ts';
import { ringRoutes } from './routes/ring-routes.ts';
import { rootRoutes } from './routes/root-routes.ts';
import { secretRoutes } from './routes/secret-routes.ts';
import { sessionRoutes } from './routes/session-routes.ts';
import { simulationRoutes } from './routes/simulation-routes.ts';
import { standbyRoutes } from './routes/standby-routes.ts';
import { statusRoutes } from './routes/status-routes.ts';
import { tokenRoutes } from './routes/token-routes.ts';
import { trendRoutes } from './routes/trend-routes.ts';
import { userRoutes } from './routes/user-routes.ts';
import { viewRoutes } from './routes/view-routes.ts';
import { guardAccess, isForwarded } from './server/access.ts';
import { authenticatorOf } from './server/authenticator.ts';
import { cleanCallerTexts } from './server/caller-texts.ts';
import { invalidNameError } from './server/invalid-names.ts';
import { refuseManyEntries } from './server/json-size.ts';
import { completeDocument, OPENAPI_BASE } from './server/openapi.ts';
import { hideDigests } from './server/redaction.ts';
import type { RouteOptions } from './server/route-options.ts';
import { guardStaleNode } from './server/stale-node.ts';

export interface ApiOptions extends Omit<RouteOptions, 'streams'> {
  readonly log: Log;
}

/** The maximum number of top-level keys in a body, far more than any route takes. */
const BODY_KEYS_MAX = 32;
/** The longest path parameter is a registry key of 255 characters, each of which may be percent-encoded. */
const PARAMETER_LENGTH_MAX = 3 * 255;

const SHARED_SCHEMAS = [
  contract.StatusView,
  contract.ClusterVerdict,
  contract.ServiceStatus,
  contract.NodeStatus,
  contract.LinkStatus,
  contract.InstanceStatus,
  contract.FailoverTestResult,
  contract.WitnessStatus,
  contract.ResourceStatus,
  contract.TakeoverGap,
  contract.FencingStatus,
  contract.ReplicaStatus,
  contract.DatabaseCopyStatus,
  contract.DatabaseStatus,
  contract.FailureStatus,
  contract.Override,
  contract.RingView,
  contract.RingReport,
  RegistryEntrySchema,
  contract.ExpectedVotesReport,
  contract.JournalKindSchema,
  contract.JournalEntry,
  contract.UnconfirmedNode,
  contract.Recovery,
  contract.HostFinding,
  contract.Examination,
  contract.InstalledAgents,
  contract.AgentManual,
  contract.AlertRecipientSummary,
  contract.TestReport,
  contract.CommandAcceptance,
  contract.CommandOutcome,
  contract.ConfigurationCheck,
  contract.ConfigurationProblem,
  contract.ConfigurationRevision,
  contract.RevisionWithDocument,
  contract.ConfigurationPlan,
  contract.CandidateReasonsSchema,
  contract.WhyAnswerSchema,
  contract.WhyNotAnswerSchema,
  contract.WhatIfAnswerSchema,
  contract.SimulationSchema,
  schemas.CommandAnswer,
  schemas.EventList,
  schemas.CurrentConfiguration,
  schemas.TokenSummary,
  schemas.CreatedToken,
  schemas.CreatedInvitation,
  schemas.InvitationSummary,
  contract.User,
  schemas.CreatedSession,
  schemas.SessionView,
  schemas.SignInCode,
  contract.NodeFiles,
  schemas.CertificateView,
  schemas.PeerView,
  schemas.ClusterSample,
  schemas.LinkTrend,
  schemas.NotedAttribute,
  schemas.Health,
  schemas.Problem,
];

const ROUTE_PLUGINS = [
  statusRoutes,
  viewRoutes,
  nodeRoutes,
  recoveryRoutes,
  dataRecoveryRoutes,
  databaseRoutes,
  doctorRoutes,
  standbyRoutes,
  reportRoutes,
  agentRoutes,
  testRoutes,
  attributeRoutes,
  incidentRoutes,
  failoverTestRoutes,
  maintenanceRoutes,
  resourceRoutes,
  logRoutes,
  drbdRoutes,
  eventRoutes,
  configurationRoutes,
  entryRoutes,
  secretRoutes,
  acknowledgmentRoutes,
  simulationRoutes,
  explanationRoutes,
  localNodeRoutes,
  certificateRoutes,
  ringRoutes,
  registryReadRoutes,
  registryWriteRoutes,
  trendRoutes,
  tokenRoutes,
  sessionRoutes,
  userRoutes,
  auditRoutes,
  backupRoutes,
  joiningRoutes,
  handoverRoutes,
];

/** The HTTP methods of each route, keyed by path pattern, such as `/nodes/:name/standby`. */
type KnownRoutes = ReadonlyMap<string, readonly string[]>;

const segmentsOf = (path: string): readonly string[] => path.split('/');

function methodsOf(path: string, known: KnownRoutes): readonly string[] {
  const given = segmentsOf(path);
  const fits = (pattern: readonly string[]): boolean =>
    pattern.length === given.length &&
    pattern.every((part, index) => (part.startsWith(':') ? given[index] !== '' : part === given[index]));
  return [...known].flatMap(([pattern, methods]) => (fits(segmentsOf(pattern)) ? methods : []));
}

function refuseUnknownRoute(app: FastifyInstance, known: KnownRoutes): void {
  app.setNotFoundHandler((request, reply) => {
    const path = pathOf(request.url);
    const methods = methodsOf(path, known);
    if (methods.length > 0) {
      reply.header('allow', methods.join(', '));
      throw new NyxError(
        'NYX_API_METHOD_NOT_ALLOWED',
        t`${path} supports ${methods.join(', ')}, not ${request.method}.`,
      );
    }
    const near = nearestWord(path, known.keys());
    const offer = near && t`Did you mean ${near}?`;
    throw new NyxError(
      'NYX_API_UNKNOWN_ROUTE',
      joinSentences([t`There is no route ${request.method} ${path}.`, offer]),
    );
  });
}

/** Rejects a body with too many keys before validation, which costs more per key than parsing. */
function refuseManyKeys(body: unknown): void {
  if (typeof body !== 'object' || body === null || Object.keys(body).length <= BODY_KEYS_MAX) return;
  throw new NyxError('NYX_API_INVALID_REQUEST', t`The body has more than ${BODY_KEYS_MAX} keys or entries.`);
}

/**
 * Rejects a query or body on a route that takes none, because silently ignoring a parameter would hide the client's
 * error.
 */
function refuseUndescribed({ query, body, routeOptions, is404 }: FastifyRequest): void {
  if (is404) return;
  for (const [part, given, schema] of [
    ['query', query, routeOptions.schema?.querystring],
    ['body', body, routeOptions.schema?.body],
  ] as const) {
    const [key] = schema === undefined ? Object.keys(given ?? {}) : [];
    if (key === undefined) continue;
    const detail = t`The ${part} has an unknown key ${JSON.stringify(key)}. No keys are allowed.`;
    throw new NyxError('NYX_API_INVALID_REQUEST', detail);
  }
}

/**
 * Throttles remote requests: parsing the body and handling the request each wait for their own event loop iteration.
 */
function throttleRemoteRequests(app: FastifyInstance): void {
  const throttle = new RequestThrottle();
  const readJson = app.getDefaultJsonParser('error', 'error');
  const turn = async (request: FastifyRequest): Promise<void> => {
    if (isForwarded(request)) await throttle.next();
  };
  app.addHook('onRequest', turn);
  app.addContentTypeParser('application/json', { parseAs: 'buffer' }, (request, body: Buffer, done) => {
    void turn(request)
      .then(() => {
        const json = decodeText(body, t`the request body`);
        refuseManyEntries(json);
        return json;
      })
      .then((json) => readJson(request, json, done), done);
  });
}

/** Renders the messages of each response for its reader. */
function translateResponses(app: FastifyInstance): void {
  app.addHook('preSerialization', (request, reply, response, done) => {
    reply.header('vary', 'accept-language, prefer');
    done(
      null,
      forReader(request, () => translatedResponse(response)),
    );
  });
  app.addHook('onSend', (request, _reply, payload, done) =>
    done(null, typeof payload === 'string' ? withPreferredMarks(request, payload) : payload),
  );
}

/** Creates the API application, ready to handle requests. Closing it ends its event streams. */
export async function createApi(options: ApiOptions): Promise<FastifyInstance> {
  const { log } = options;
  const app = fastify({
    bodyLimit: BODY_BYTES_MAX,
    exposeHeadRoutes: false,
    routerOptions: { maxParamLength: PARAMETER_LENGTH_MAX },
  }).withTypeProvider<TypeBoxTypeProvider>();
  const streams: RouteOptions['streams'] = new Set();
  const known = new Map<string, readonly string[]>();
  const routeOptions: RouteOptions = { ...options, streams };

  app.setValidatorCompiler(TypeBoxValidatorCompiler);
  // Skip schema-based serialization. This package builds all responses and tests them against the OpenAPI document, so
  // nothing needs filtering.
  app.setSerializerCompiler(() => JSON.stringify);
  // A client that has found a way to cause an internal error must not be able to flood the log with it.
  const faultWaitMs = rateLimit(options.clock, 3, 600_000);
  app.setErrorHandler((error, request, reply) =>
    sendProblem(invalidNameError(error) ?? error, request, reply, (fault) => {
      if (faultWaitMs(request.routeOptions.url ?? '') > 0) return;
      const text = fault instanceof Error ? (fault.stack ?? fault.message) : String(fault);
      log.log('error', 'A request failed with an internal error', {
        method: request.method,
        path: pathOf(request.url),
        fault: text,
      });
    }),
  );
  throttleRemoteRequests(app);
  const authenticator = authenticatorOf(options);
  const authorizeAgain = guardAccess(app, authenticator, options);
  auditRequests(app, authenticator, options);
  guardStaleNode(app, options.service);
  app.addHook('preHandler', authorizeAgain);
  app.addHook('preValidation', async ({ body }) => refuseManyKeys(body));
  app.addHook('preValidation', async (request) => refuseUndescribed(request));
  cleanCallerTexts(app);
  translateResponses(app);
  hideDigests(app);
  app.addHook('onRoute', (route) => {
    if (route.method !== 'HEAD') known.set(route.url, [...(known.get(route.url) ?? []), ...[route.method].flat()]);
  });
  refuseUnknownRoute(app, known);
  app.addHook('onClose', async () => {
    for (const stream of streams) stream.end();
  });
  for (const schema of SHARED_SCHEMAS) app.addSchema(schema);
  await app.register(swagger, {
    openapi: OPENAPI_BASE,
    refResolver: { buildLocalReference: (schema) => String(schema.$id) },
    transformObject: (document) => completeDocument('openapiObject' in document ? document.openapiObject : {}),
  });
  await app.register(rootRoutes, routeOptions);
  await app.register(healthRoutes, routeOptions);
  for (const plugin of ROUTE_PLUGINS) await app.register(plugin, { ...routeOptions, prefix: '/api/v1' });
  await app.ready();
  return app;
}

/**
 * Throttles remote requests on the manager's main thread. Only one request proceeds per event loop iteration, so the
 * manager's own work waits for at most one request.
 */
class RequestThrottle {
  readonly #waiting: (() => void)[] = [];

  /** Resolves when the caller may proceed, in call order. */
  next(): Promise<void> {
    return new Promise((resolve) => {
      if (this.#waiting.push(resolve) === 1) setImmediate(() => this.#serve());
    });
  }

  #serve(): void {
    this.#waiting.shift()?.();
    if (this.#waiting.length > 0) setImmediate(() => this.#serve());
  }
}
