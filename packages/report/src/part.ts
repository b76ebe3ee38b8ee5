/** One node's part of a report, the request for it, and their encoding on the ring. */
import { gunzipSync, gzipSync } from 'node:zlib';
import { errorMessage } from '@nyx/foundation';
import { type Static, Type } from 'typebox';
import { Value } from 'typebox/value';
import { REPORT_GROUP, REQUEST_PREFIX } from './contract.ts';

/** The size limits of a part: compressed, and as JSON. */
export const PART_BYTES_MAX = 8 * 2 ** 20;
const PART_JSON_BYTES_MAX = 64 * 2 ** 20;

/** Where nyxd keeps its files. */
export interface NodePaths {
  readonly configurationFile: string;
  readonly stateDirectory: string;
  readonly runDirectory: string;
  readonly secretsDirectory: string;
}

/** In milliseconds since the Unix epoch. `untilMs` is `null` for "until now", because the nodes' clocks may differ. */
const TimeRange = Type.Object({ sinceMs: Type.Number(), untilMs: Type.Union([Type.Number(), Type.Null()]) });
export type TimeRange = Static<typeof TimeRange>;

export const isInRange = ({ sinceMs, untilMs }: TimeRange, atMs: number): boolean =>
  atMs >= sinceMs && atMs <= (untilMs ?? atMs);

const PartRequest = Type.Object({
  id: Type.String(),
  range: TimeRange,
  /** The time limit for the whole report. */
  limitMs: Type.Number(),
  /** The ID of the node whose manager runs `doctor` for all nodes, or `null` if no manager is running. */
  examiner: Type.Union([Type.Number(), Type.Null()]),
});
export type PartRequest = Static<typeof PartRequest>;

export const formatPartRequest = (request: PartRequest): string => REQUEST_PREFIX + JSON.stringify(request);
export const parsePartRequest = (text: string): PartRequest =>
  Value.Parse(PartRequest, JSON.parse(text.slice(REQUEST_PREFIX.length)));

/** The parts travel in a separate group, so that they are not delivered to the client inside each nyxd. */
export const replyGroupOf = ({ id }: PartRequest): string => `${REPORT_GROUP}.${id}`;

const LogRecord = Type.Object({ atMs: Type.Number(), text: Type.String() });
export type LogRecord = Static<typeof LogRecord>;

/** Names become paths in the archive, so they must not leave their directory. */
const NAME = '[A-Za-z0-9_][A-Za-z0-9_.-]*';

const NodePart = Type.Object({
  node: Type.String({ pattern: `^${NAME}$` }),
  version: Type.String(),
  /** The node's clock when the request arrived. */
  clockMs: Type.Number(),
  /** The number of the last event in the node's stored state. */
  storedSeq: Type.Number(),
  /** Only the fields that the timeline needs are checked, because the node may run a newer release. */
  events: Type.Array(
    Type.Object({
      seq: Type.Number(),
      at: Type.String(),
      by: Type.String(),
      kind: Type.String(),
      message: Type.String(),
      cause: Type.Union([Type.Number(), Type.Null()]),
    }),
  ),
  log: Type.Array(LogRecord),
  system: Type.Array(LogRecord),
  steps: Type.Array(LogRecord),
  files: Type.Array(Type.Object({ name: Type.String({ pattern: `^(${NAME}/)?${NAME}$` }), text: Type.String() })),
  /** One sentence for each source that is missing or incomplete. */
  gaps: Type.Array(Type.String()),
});
export type NodePart = Static<typeof NodePart>;

export const encodePart = (part: NodePart): Buffer => gzipSync(JSON.stringify(part));

/** Throws if the bytes are not a part. */
export function decodePart(bytes: Uint8Array): NodePart {
  const part: unknown = JSON.parse(gunzipSync(bytes, { maxOutputLength: PART_JSON_BYTES_MAX }).toString('utf8'));
  if (!Value.Check(NodePart, part)) throw new Error('unknown format');
  return part;
}

export const errorReason = (error: unknown): string => errorMessage(error).trim().replace(/\.$/, '');

/** Rejects if `work` takes longer than `limitMs`. */
export function withTimeLimit<Result>(work: Promise<Result>, limitMs: number): Promise<Result> {
  const limit = Promise.withResolvers<never>();
  const timer = setTimeout(() => limit.reject(new Error(`no response within ${limitMs / 1000} s`)), limitMs);
  return Promise.race([work, limit.promise]).finally(() => clearTimeout(timer));
}
