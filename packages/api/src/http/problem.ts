/**
 * Converts every error to `application/problem+json` (RFC 9457) with a code from the error catalog, and chooses its
 * HTTP status.
 *
 * An internal error of the manager gets a generic response. Its real message may contain sensitive data, so it goes
 * only to the log.
 */
import {
  ERROR_CATALOGUE,
  isNyxError,
  joinSentences,
  NyxError,
  type NyxErrorCode,
  nearestWord,
  t,
  withoutCredentials,
  withPeriod,
} from '@nyx/foundation';
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { Problem } from './schemas.ts';

const STATUS_OF_CODE: Partial<Record<NyxErrorCode, number>> = {
  NYX_API_INVALID_REQUEST: 400,
  NYX_API_UNAUTHENTICATED: 401,
  NYX_API_SIGN_IN_FAILED: 401,
  NYX_API_SIGN_IN_BUSY: 429,
  NYX_API_WRONG_PASSWORD: 403,
  NYX_API_FORBIDDEN: 403,
  NYX_API_NOT_SIGNED_IN: 403,
  NYX_API_INVITATION_INVALID: 400,
  NYX_API_INVITATION_OVER: 403,
  NYX_API_UNKNOWN_ROUTE: 404,
  NYX_API_METHOD_NOT_ALLOWED: 405,
  NYX_CLUSTER_UNKNOWN_NODE: 404,
  NYX_CLUSTER_UNKNOWN_RESOURCE: 404,
  NYX_API_UNKNOWN_INCIDENT: 404,
  NYX_API_UNKNOWN_TOKEN: 404,
  NYX_API_UNKNOWN_INVITATION: 404,
  NYX_SCHEDULER_ASSUMPTION: 400,
  NYX_API_TOKEN_EXISTS: 409,
  NYX_API_OBJECT_CHANGED: 409,
  NYX_API_BODY_TOO_LARGE: 413,
  NYX_API_BODIES_PENDING: 429,
  NYX_API_UNSUPPORTED_MEDIA_TYPE: 415,
  NYX_API_TOO_MANY_CHANGES: 429,
  NYX_API_TOO_MANY_FAILURES: 429,
  NYX_API_UNREACHABLE: 503,
  NYX_CLUSTER_UNKNOWN_VERSION: 404,
  NYX_CLUSTER_UNKNOWN_USER: 404,
  NYX_CLUSTER_UNKNOWN_DEVICE: 404,
  NYX_CLUSTER_UNKNOWN_ALERT: 404,
  NYX_RING_REGISTRY_INVALID: 400,
  NYX_RING_REGISTRY_READ_ONLY: 403,
  NYX_RING_REGISTRY_UNKNOWN_KEY: 404,
  NYX_AGENT_NOT_INSTALLED: 404,
  NYX_AGENT_NAME_INVALID: 400,
  NYX_CLUSTER_TOO_MANY_QUERIES: 429,
  NYX_CLUSTER_QUERY_TOO_COSTLY: 422,
  // Not 409: a client must not conclude that nothing was changed.
  NYX_CLUSTER_OUTCOME_UNKNOWN: 504,
  NYX_API_CERTIFICATE_INVALID: 422,
  NYX_API_INTERNAL: 500,
  NYX_API_REPORT_FAILED: 500,
  NYX_API_NOT_STORED: 507,
  NYX_API_STORED_FILE_INVALID: 500,
  NYX_HOST_CONFIGURATION_UNUSABLE: 422,
  NYX_HOST_SECRET_NOT_STORED: 507,
  NYX_HOST_FILES_REFUSED: 409,
  NYX_HOST_RESOURCE_NOT_RELOADED: 409,
};

/** The ring errors that mean the ring is unavailable. All other ring errors mean that it rejected the request. */
const NO_RING: ReadonlySet<NyxErrorCode> = new Set<NyxErrorCode>([
  'NYX_RING_UNREACHABLE',
  'NYX_RING_CONNECTION_LOST',
  'NYX_RING_LEAVING',
]);

/**
 * Returns the HTTP status for an error code. An invalid configuration is 422 and an unavailable ring is 503. Any other
 * rejection by the cluster is 409, because the same request may succeed in a different cluster state.
 */
export function statusOfCode(code: NyxErrorCode): number {
  const exact = STATUS_OF_CODE[code];
  if (exact !== undefined) return exact;
  if (code.startsWith('NYX_CONFIG_')) return 422;
  if (NO_RING.has(code)) return 503;
  return 409;
}

/** Many errors quote the request, so credentials are removed from every field. */
export function problemOf(error: NyxError, instance: string): Problem {
  const problem: Problem = {
    type: `urn:nyx:error:${error.code}`,
    title: ERROR_CATALOGUE[error.code].meaning,
    status: statusOfCode(error.code),
    detail: error.message,
    instance,
    code: error.code,
    remedy: error.remedy,
    data: { ...error.data } as Problem['data'],
  };
  return JSON.parse(withoutCredentials(JSON.stringify(problem)));
}

/** Returns the path of a URL without its query string. */
export const pathOf = (url: string): string => url.split('?', 1)[0] ?? url;

/** Returns the HTTP headers for a problem response. */
export function problemHeaders({ status, data }: Problem): Readonly<Record<string, string>> {
  const retryAfterS = data.retryAfterS;
  return {
    'content-type': 'application/problem+json',
    ...(typeof retryAfterS === 'number' ? { 'retry-after': String(retryAfterS) } : {}),
    ...(status === 401 ? { 'www-authenticate': 'Bearer realm="nyx"' } : {}),
  };
}

interface ValidationIssue {
  readonly instancePath: string;
  readonly schemaPath: string;
  readonly keyword: string;
  readonly message: string;
  readonly params: Readonly<Record<string, unknown>>;
}

interface FrameworkError {
  readonly code?: string;
  readonly message?: string;
  readonly statusCode?: number;
  readonly validation?: readonly ValidationIssue[];
  readonly validationContext?: string;
}

const partNames = (): Readonly<Record<string, string>> => ({
  body: t`The body`,
  querystring: t`The query`,
  params: t`The path`,
  headers: t`A header`,
});

/**
 * Describes the validation error in one part of a request. If the body is a union discriminated by `type`, only the
 * selected variant is checked.
 */
function describePart(request: FastifyRequest, part: string, issues: readonly ValidationIssue[]): string {
  const schema: SchemaWithKeys = request.routeOptions.schema?.[part as 'body' | 'querystring'] ?? {};
  const forms = schema.anyOf?.filter((form) => typeOf(form) !== undefined) ?? [];
  if (forms.length === 0) return describeIssue(keysOf(schema), part, issues);
  const named = forms.find((form) => typeOf(form) === (request.body as { type?: unknown } | null)?.type);
  if (named === undefined) return t`The type of the body must be one of: ${forms.map(typeOf).join(', ')}.`;
  const verdict: unknown = request.compileValidationSchema(named, 'body')(request.body);
  return describeIssue(keysOf(named), part, (verdict as { error?: readonly ValidationIssue[] }).error ?? []);
}

const typeOf = ({ properties }: SchemaWithKeys): unknown =>
  (properties?.type as { const?: unknown } | undefined)?.const;

interface SchemaWithKeys {
  readonly properties?: Readonly<Record<string, unknown>>;
  readonly anyOf?: readonly SchemaWithKeys[];
}

/** Returns the property names of a schema and of all its union variants. An optional body is such a union. */
const keysOf = ({ properties = {}, anyOf = [] }: SchemaWithKeys): readonly string[] => [
  ...Object.keys(properties),
  ...anyOf.flatMap(keysOf),
];

/**
 * Returns the message for one validation issue of a union variant; empty if another issue describes the error better.
 */
function messageOfIssue(issue: ValidationIssue, _index: number, all: readonly ValidationIssue[]): readonly string[] {
  if (issue.keyword === 'anyOf') return [];
  if (issue.keyword === 'const') return [t`must be ${JSON.stringify(issue.params.allowedValue)}`];
  const isOfConstant =
    issue.keyword === 'type' && issue.params.type === 'string' && all.some((one) => one.keyword === 'const');
  return isOfConstant ? [] : [issue.message];
}

function describeIssue(known: readonly string[], part: string, issues: readonly ValidationIssue[]): string {
  const where = partNames()[part] ?? t`The request`;
  // Find an unknown key through the validation issue for that single key. The summary issue that lists all unknown keys
  // comes later, and the validator omits it if there are many issues.
  const extra = issues.find((issue) => issue.schemaPath.endsWith('/additionalProperties'));
  const unknown = extra?.instancePath.split('/').at(-1)?.replaceAll('~1', '/').replaceAll('~0', '~');
  if (unknown !== undefined) {
    const near = nearestWord(unknown, known);
    const offer = near && t`Did you mean ${JSON.stringify(near)}?`;
    const list = known.length === 0 ? t`No keys are allowed.` : t`Allowed keys: ${known.join(', ')}.`;
    return joinSentences([t`${where} has an unknown key ${JSON.stringify(unknown)}.`, offer, list]);
  }
  const [first] = issues;
  if (first === undefined) return t`${where} is invalid.`;
  const messages = issues.filter((issue) => issue.instancePath === first.instancePath).flatMap(messageOfIssue);
  const expected = [...new Set(messages)].join(', or ');
  return first.instancePath === ''
    ? t`${where} is invalid: ${expected}.`
    : t`${where} is invalid at ${first.instancePath}: ${expected}.`;
}

const CODE_OF_FRAMEWORK: Readonly<Record<string, NyxErrorCode>> = {
  FST_ERR_CTP_BODY_TOO_LARGE: 'NYX_API_BODY_TOO_LARGE',
  FST_ERR_CTP_INVALID_MEDIA_TYPE: 'NYX_API_UNSUPPORTED_MEDIA_TYPE',
};

/**
 * Converts `thrown` to a `NyxError`. Returns `null` for an internal error, which must be logged and reported
 * generically.
 */
function asNyxError(thrown: unknown, request: FastifyRequest): NyxError | null {
  if (isNyxError(thrown)) return thrown;
  const error = thrown as FrameworkError;
  if (error.validation !== undefined) {
    const detail = describePart(request, error.validationContext ?? '', error.validation);
    return new NyxError('NYX_API_INVALID_REQUEST', detail);
  }
  const status = error.statusCode ?? 500;
  if (status >= 500) return null;
  const code = CODE_OF_FRAMEWORK[error.code ?? ''] ?? 'NYX_API_INVALID_REQUEST';
  const message = error.message ?? t`The request cannot be read`;
  return new NyxError(code, withPeriod(message));
}

/** Sends `thrown` as a problem response. `onFault` receives internal errors, whose details the response omits. */
export function sendProblem(
  thrown: unknown,
  request: FastifyRequest,
  reply: FastifyReply,
  onFault: (fault: unknown) => void,
): FastifyReply {
  const known = asNyxError(thrown, request);
  if (known === null) onFault(thrown);
  const error = known ?? new NyxError('NYX_API_INTERNAL', t`The request failed with an internal error in the manager.`);
  const problem = problemOf(error, pathOf(request.url));
  return reply.code(problem.status).headers(problemHeaders(problem)).send(problem);
}
