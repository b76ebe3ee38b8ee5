/**
 * Code shared by all routes that make changes: the query parameters for waiting, command submission, the response, and
 * checks that a named node or resource exists.
 */
import type { ClusterCommand, ClusterService } from '@nyx/contract';
import { formatDuration, joinSentences, NyxError, nearestWord, parseDurationMs, t } from '@nyx/foundation';
import type { FastifyReply } from 'fastify';
import { type Static, Type } from 'typebox';
import { requesterOf } from '../access/principal.ts';
import type { CommandAnswer } from '../http/schemas.ts';
import { principalOf } from './access.ts';

const WAIT_DEFAULT_MS = 60_000;
const WAIT_MAX_MS = 3_600_000;

export const ChangeQuery = Type.Object(
  {
    wait: Type.Optional(
      Type.Literal('settled', { description: 'Respond only when the resulting actions have finished or are blocked.' }),
    ),
    timeout: Type.Optional(
      Type.String({ description: 'The maximum time to wait, such as `60s` (the default) or `5min`; at most `1h`.' }),
    ),
    reason: Type.Optional(
      Type.String({ maxLength: 1000, description: 'The reason for the change, which is recorded in the event log.' }),
    ),
  },
  { additionalProperties: false },
);
export type ChangeQuery = Static<typeof ChangeQuery>;

/** The body field of requests that move all resources off nodes. */
export const StopServices = Type.Optional(
  Type.Boolean({ default: false, description: 'Proceed even if this leaves a service with no node to run on.' }),
);

/** Makes a request body optional. Fastify passes null for a missing body, which is treated as an empty object. */
export const optionalBody = <Schema extends Parameters<typeof Type.Union>[0][number]>(schema: Schema) =>
  Type.Union([schema, Type.Null()]);

/** The responses of a route that makes a change, for the OpenAPI document. */
export const COMMAND_RESPONSES = {
  200: Type.Ref('CommandAnswer', {
    description: 'The cluster has settled. `outcome.errors` says whether the command has failed.',
  }),
  202: Type.Ref('CommandAnswer', {
    description:
      'Accepted and stored durably; the resulting actions may still be running. ' +
      '`outcome` is null if the request did not wait.',
  }),
};

function waitMs(query: ChangeQuery): number | null {
  if (query.wait === undefined) return null;
  if (query.timeout === undefined) return WAIT_DEFAULT_MS;
  const milliseconds = parseDurationMs(query.timeout);
  if (milliseconds !== null && milliseconds > 0 && milliseconds <= WAIT_MAX_MS) return milliseconds;
  throw new NyxError(
    'NYX_API_INVALID_REQUEST',
    t`Invalid timeout=${query.timeout} in the query. Use a duration from 1ms to ${formatDuration(WAIT_MAX_MS)}.`,
  );
}

/** Submits the command to the cluster, waits if the query asks for it, and returns the result. */
export async function executeCommand(
  service: ClusterService,
  command: ClusterCommand,
  query: ChangeQuery,
  reply: FastifyReply,
): Promise<CommandAnswer> {
  const timeoutMs = waitMs(query);
  const { restartsManager, ...acceptance } = await service.submit(
    command,
    requesterOf(principalOf(reply.request), query.reason),
  );
  const outcome = timeoutMs === null || restartsManager ? null : await service.settle(command, acceptance, timeoutMs);
  reply.code(outcome?.settled ? 200 : 202);
  const { isUnchanged, mustShutDown = false, interruptsServices = false, ...accepted } = acceptance;
  return { changed: !isUnchanged, acceptance: { ...accepted, mustShutDown, interruptsServices }, outcome, advice: [] };
}

/** Throws unless `name` is one of the `known` names, and suggests the nearest one. */
export function refuseUnknown(
  code: 'NYX_CLUSTER_UNKNOWN_NODE' | 'NYX_CLUSTER_UNKNOWN_RESOURCE',
  name: string,
  known: readonly string[],
): void {
  if (known.includes(name)) return;
  const near = nearestWord(name, known);
  const problem =
    code === 'NYX_CLUSTER_UNKNOWN_NODE'
      ? t`The cluster has no node ${JSON.stringify(name)}.`
      : t`The cluster has no resource ${JSON.stringify(name)}.`;
  throw new NyxError(code, joinSentences([problem, near && t`Did you mean ${near}?`]), { data: { name, known } });
}

export function requireKnownNode(service: ClusterService, name: string): void {
  refuseUnknown('NYX_CLUSTER_UNKNOWN_NODE', name, service.names().nodes);
}

/** Throws unless `id` is the ID of a resource or of a group. */
export function requireResource(service: ClusterService, id: string): void {
  refuseUnknown('NYX_CLUSTER_UNKNOWN_RESOURCE', id, service.names().resources);
}
