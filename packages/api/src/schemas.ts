/**
 * The API's own schemas, in addition to those of the resource manager: command responses, lists, tokens and errors.
 * Each schema provides the TypeScript type, the validation and the entry in the OpenAPI document.
 */

import type { StatusView } from '@nyx/crm/contract';
import {
  type CommandAcceptance,
  type CommandOutcome,
  type JournalEntry,
  TokenScope,
  UserName,
} from '@nyx/crm/contract';
import { type Static, Type } from 'typebox';
import { PASSWORD_LENGTH_MIN } from './password-length.ts';

const Nullable = <Schema extends Parameters<typeof Type.Union>[0][number]>(schema: Schema) =>
  Type.Union([schema, Type.Null()]);

/** An error response, following RFC 9457. */
export const Problem = Type.Object(
  {
    type: Type.String({ description: '`urn:nyx:error:` and the code.' }),
    title: Type.String({ description: 'What a problem with this code always means.' }),
    status: Type.Integer({ description: 'The HTTP status.' }),
    detail: Type.String({ description: 'What happened this time, and where.' }),
    instance: Type.String({ description: 'The path that was asked for.' }),
    code: Type.String({ description: 'A code of the error catalogue.' }),
    remedy: Type.String({ description: 'What to do about it; a command where there is one.' }),
    data: Type.Optional(
      Type.Record(
        Type.String(),
        Type.Union([Type.String(), Type.Number(), Type.Boolean(), Type.Null(), Type.Array(Type.String())]),
        { description: 'Values that the message speaks of, for programs.' },
      ),
    ),
  },
  { $id: 'Problem', additionalProperties: false },
);
export type Problem = Static<typeof Problem>;

/** The response to a change request. `outcome` is null if the request did not wait. */
export const CommandAnswer = Type.Object(
  {
    acceptance: Type.Ref('CommandAcceptance'),
    outcome: Nullable(Type.Ref('CommandOutcome')),
  },
  { $id: 'CommandAnswer', additionalProperties: false },
);
export interface CommandAnswer {
  readonly acceptance: CommandAcceptance;
  readonly outcome: CommandOutcome | null;
}

/** The result of a failover test, as measured by the client that ran it. */
export const FailoverTestReport = Type.Object(
  {
    downtimeMs: Nullable(Type.Integer({ minimum: 0, description: 'For how long clients were without the services.' })),
    slowest: Type.String({ maxLength: 200, description: 'What took longest, in words; may be empty.' }),
    rejoined: Type.Boolean({ description: 'Whether the node takes part again.' }),
    failure: Type.Optional(Type.String({ maxLength: 200, description: 'Why it has failed, if it has.' })),
  },
  { additionalProperties: false },
);
export type FailoverTestReport = Static<typeof FailoverTestReport>;

export const EventList = Type.Object(
  {
    oldest: Type.Integer({ description: 'The seq of the oldest entry that is still kept; 0 where there is none.' }),
    missed: Type.Boolean({ description: 'Entries between `after` and the first one here are no longer kept.' }),
    events: Type.Array(Type.Ref('JournalEntry'), { description: 'Oldest first.' }),
  },
  { $id: 'EventList', additionalProperties: false },
);
export interface EventList {
  readonly oldest: number;
  readonly missed: boolean;
  readonly events: readonly Static<typeof JournalEntry>[];
}

export const CurrentConfiguration = Type.Object(
  {
    version: Type.Integer(),
    digest: Type.String(),
    document: Type.String({ description: 'The document that people write, as YAML.' }),
  },
  { $id: 'CurrentConfiguration', additionalProperties: false },
);
export type CurrentConfiguration = Static<typeof CurrentConfiguration>;

export { TokenScope, UserName };

export const TokenName = Type.String({ pattern: '^[A-Za-z0-9][A-Za-z0-9_.-]{0,63}$' });

export const TokenSummary = Type.Object(
  { name: TokenName, scope: TokenScope, created: Type.String({ format: 'date-time' }) },
  { $id: 'TokenSummary', additionalProperties: false },
);
export type TokenSummary = Static<typeof TokenSummary>;

export const CreatedToken = Type.Object(
  {
    name: TokenName,
    scope: TokenScope,
    created: Type.String({ format: 'date-time' }),
    token: Type.String({ description: 'The secret. It is shown this once and kept nowhere.' }),
  },
  { $id: 'CreatedToken', additionalProperties: false },
);
export type CreatedToken = Static<typeof CreatedToken>;

export const CreatedInvitation = Type.Object(
  {
    invitation: Type.String({ description: 'For `nyxctl join`. It is shown this once and kept nowhere.' }),
    expires: Type.String({ format: 'date-time' }),
  },
  { $id: 'CreatedInvitation', additionalProperties: false },
);
export type CreatedInvitation = Static<typeof CreatedInvitation>;

/** A password that is being set. */
export const NewPassword = Type.String({ minLength: PASSWORD_LENGTH_MIN, maxLength: 1024 });
/** A password that is presented for verification. */
export const TakenPassword = Type.String({ maxLength: 1024 });

export const CreatedSession = Type.Object(
  {
    token: Type.String({ description: 'For `Authorization: Bearer TOKEN`, at every node.' }),
    name: UserName,
    scope: TokenScope,
    expires: Type.String({ format: 'date-time' }),
  },
  { $id: 'CreatedSession', additionalProperties: false },
);
export type CreatedSession = Static<typeof CreatedSession>;

export const SessionView = Type.Object(
  {
    name: Type.String({ description: 'Of the user, or of the token; on the socket of the node by their own word.' }),
    scope: TokenScope,
    expires: Nullable(
      Type.String({
        format: 'date-time',
        description: 'When the session ends; null for what is no session of a user.',
      }),
    ),
  },
  { $id: 'SessionView', additionalProperties: false },
);
export type SessionView = Static<typeof SessionView>;

export const SignInCode = Type.Object(
  { code: Type.String(), expires: Type.String({ format: 'date-time' }) },
  { $id: 'SignInCode', additionalProperties: false },
);
export type SignInCode = Static<typeof SignInCode>;

export const CertificateView = Type.Object(
  {
    fingerprint: Nullable(
      Type.String({
        description:
          "By which clients know this node: SHA-256 of the certificate of the cluster's authority, or of a certificate that people have " +
          'put there, in hexadecimal with colons; null without a TLS listener.',
      }),
    ),
    expires: Nullable(Type.String({ format: 'date-time', description: 'When the certificate of this node ends.' })),
    authority: Nullable(
      Type.String({
        description:
          "The certificate of the cluster's authority as PEM; null where people have put a certificate there.",
      }),
    ),
    address: Nullable(Type.String({ description: 'Where the TLS listener is, such as `0.0.0.0:2224`.' })),
    names: Type.Optional(
      Type.Array(Type.String(), {
        description: 'The names and addresses of this host, and those that may come to it.',
      }),
    ),
  },
  { $id: 'CertificateView', additionalProperties: false },
);
export type CertificateView = Static<typeof CertificateView>;

export const PeerAddresses = Type.Object(
  { node: Type.String(), hosts: Type.Array(Type.String(), { description: 'Its names and addresses.' }) },
  { additionalProperties: false },
);
export type PeerAddresses = Static<typeof PeerAddresses>;

/** The cluster status as seen by another node, or the reason why it is unavailable. */
export const PeerView = Type.Object(
  {
    node: Type.String(),
    status: Type.Union([Type.Ref('StatusView'), Type.Null()]),
    reason: Nullable(Type.String({ description: 'Why there is no status, in words.' })),
  },
  { $id: 'PeerView', additionalProperties: false },
);
export interface PeerView {
  node: string;
  status: StatusView | null;
  reason: string | null;
}

export const ClusterSample = Type.Object(
  {
    nodesOnline: Type.Integer({ minimum: 0 }),
    resourcesStarted: Type.Integer({ minimum: 0 }),
    failures: Type.Integer({ minimum: 0, description: 'Failed operations that were remembered.' }),
  },
  { $id: 'ClusterSample', additionalProperties: false },
);
export type ClusterSample = Static<typeof ClusterSample>;

export const LinkTrend = Type.Object(
  {
    peer: Type.String(),
    link: Type.Integer({ minimum: 0 }),
    roundTripUs: Type.Array(Nullable(Type.Number()), {
      description: 'Every ten seconds of the last hour, the oldest first; null where the link was down.',
    }),
  },
  { $id: 'LinkTrend', additionalProperties: false },
);
export type LinkTrend = Static<typeof LinkTrend>;

export const Health = Type.Object({ status: Type.Literal('ok') }, { $id: 'Health', additionalProperties: false });

export const NotedAttribute = Type.Object(
  { node: Type.String(), name: Type.String(), value: Type.String() },
  { $id: 'NotedAttribute', additionalProperties: false },
);
export type NotedAttribute = Static<typeof NotedAttribute>;
