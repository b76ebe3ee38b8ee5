/** Makes the audit records of all API requests. A new route is recorded without code of its own. */
import { type ClusterService, hasRole, type LocalAction } from '@nyx/contract';
import type { MonotonicClock } from '@nyx/foundation';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import type { Authenticator, Principal } from '../access/principal.ts';
import { rateLimit } from '../access/rate-limit.ts';
import type { AuditClass } from './audit-file.ts';
import { affectedObject, attemptedObject, fieldOf, nodeChanges } from './audit-object.ts';
import type { AuditEvent, AuditTrail } from './audit-trail.ts';

/** Operations that change nothing, although their method is not GET. */
const QUERIES = [
  'checkConfiguration',
  'planConfiguration',
  'draftConfiguration',
  'planCommand',
  'checkCommands',
  'simulate',
  'whatIf',
];
/** Reads that can reveal secrets or the trail itself to an administrator. Root could read the files instead. */
const SENSITIVE_READS = [
  'getConfiguration',
  'getConfigurationVersion',
  'planConfiguration',
  'draftConfiguration',
  'listAuditRecords',
];
const REFUSAL_STATUSES = [401, 403, 429];
/** An operator's further changes are aggregated, so that a loop cannot quickly displace the records of other operators. */
const OPERATOR_RECORDS_PER_HOUR = 100;

interface AuditOptions {
  readonly audit: AuditTrail;
  readonly service: ClusterService;
  readonly clock: MonotonicClock;
}

/** The only route without an operation ID is the one by which the listener checks a credential. */
const actionOf = ({ is404, routeOptions }: FastifyRequest): string =>
  is404 ? 'unknownRoute' : (routeOptions.schema?.operationId ?? 'authenticate');

const isChange = (request: FastifyRequest): boolean =>
  !['GET', 'HEAD', 'OPTIONS'].includes(request.method) && !request.is404 && !QUERIES.includes(actionOf(request));

const isSensitiveRead = (request: FastifyRequest): boolean =>
  request.clientAddress !== null &&
  request.principal?.role === 'administrator' &&
  SENSITIVE_READS.includes(actionOf(request));

const classOf = (principal: Principal | null): AuditClass => (principal ? (principal.role ?? 'host') : 'anonymous');

/** True if each change by this principal gets its own record. Those of other principals are aggregated. */
const isPrivileged = (principal: Principal | null): boolean =>
  principal !== null && (hasRole(principal.role, 'operator') || principal.credential.kind === 'invitation');

const eventOf = (request: FastifyRequest, principal: Principal | null, result: string): AuditEvent => ({
  user: principal?.user ?? null,
  credential: principal?.credential ?? null,
  address: request.clientAddress,
  action: actionOf(request),
  object: {},
  result,
});

function attemptEvent(request: FastifyRequest, service: ClusterService, result: string): AuditEvent {
  const event = eventOf(request, request.principal, result);
  if (request.principal !== null) return { ...event, object: attemptedObject(request, service) };
  if (request.endedToken) return { ...event, ...request.endedToken };
  const named = service.users.known().find(({ name }) => name === fieldOf(request.body, 'name'));
  return { ...event, user: named?.name ?? null };
}

function successEvent(request: FastifyRequest, principal: Principal | null, response: unknown): AuditEvent {
  const event = eventOf(request, principal, 'ok');
  const { body } = request;
  if (event.action === 'signIn') return { ...event, object: { with: fieldOf(body, 'code') ? 'code' : 'password' } };
  if (event.action === 'recordLocalAction') return { ...event, ...(body as LocalAction) };
  return { ...event, object: affectedObject(request, response) };
}

/** Records every change, sign-in and refusal. */
export function auditRequests(app: FastifyInstance, authenticator: Authenticator, options: AuditOptions): void {
  const { audit, service, clock } = options;
  const operatorWaitMs = rateLimit(clock, OPERATOR_RECORDS_PER_HOUR, 3_600_000);
  const isOverLimit = (principal: Principal | null): boolean =>
    principal?.role === 'operator' && operatorWaitMs(principal.user) > 0;
  const startedIds = new WeakMap<FastifyRequest, string>();
  const nodesBefore = new WeakMap<FastifyRequest, readonly string[]>();
  const responses = new WeakMap<FastifyRequest, unknown>();
  app.addHook('preHandler', async (request) => {
    if (!isChange(request) || !isPrivileged(request.principal) || isOverLimit(request.principal)) return;
    if (actionOf(request) === 'putConfiguration') nodesBefore.set(request, service.names().nodes);
    startedIds.set(request, await audit.begin(classOf(request.principal), attemptEvent(request, service, 'started')));
  });
  app.addHook('preSerialization', (request, _reply, response, done) => {
    responses.set(request, response);
    done(null, response);
  });
  function finish(request: FastifyRequest, status: number): void {
    const response = responses.get(request);
    const isOk = status < 400;
    const token = isOk && actionOf(request) === 'signIn' ? String(fieldOf(response, 'token')) : null;
    const principal = request.principal ?? (token === null ? null : authenticator.authenticate(token));
    const isUnchanged = isChange(request) && fieldOf(response, 'changed') === false;
    const event =
      isOk && !isUnchanged
        ? successEvent(request, principal, response)
        : attemptEvent(request, service, isOk ? 'unchanged' : String(fieldOf(response, 'code') ?? 'failed'));
    const before = nodesBefore.get(request);
    if (isOk && before) Object.assign(event.object, nodeChanges(before, service.names().nodes));
    const id = startedIds.get(request);
    if (id !== undefined || (token !== null && isPrivileged(principal) && !isOverLimit(principal)))
      audit.record(classOf(principal), event, id);
    else audit.count(classOf(principal), event);
  }
  // Unlike `onResponse`, this hook also runs if the client has disconnected.
  app.addHook('onSend', (request, { statusCode }, payload, done) => {
    if (isChange(request) || isSensitiveRead(request) || REFUSAL_STATUSES.includes(statusCode))
      finish(request, statusCode);
    done(null, payload);
  });
}
