/**
 * The API's own schemas, in addition to those of the resource manager: command responses, lists, tokens and errors.
 * Each schema provides the TypeScript type, the validation and the entry in the OpenAPI document.
 */

import type { StatusView } from '@nyx/contract';
import {
  type CommandAcceptance,
  type CommandOutcome,
  FailoverStep,
  type JournalEntry,
  Revision,
  TokenName,
  UserName,
  UserRole,
} from '@nyx/contract';
import { type Static, type TArray, type TSchema, Type } from 'typebox';
import { PASSWORD_LENGTH_MIN } from './password-length.ts';

const Nullable = <Schema extends Parameters<typeof Type.Union>[0][number]>(schema: Schema) =>
  Type.Union([schema, Type.Null()]);

/** An error response, following RFC 9457. */
export const Problem = Type.Object(
  {
    type: Type.String({ description: '`urn:nyx:error:` followed by the error code.' }),
    title: Type.String({ description: 'The general meaning of the error code.' }),
    status: Type.Integer({ description: 'The HTTP status.' }),
    detail: Type.String({ description: 'What went wrong in this particular request.' }),
    instance: Type.String({ description: 'The URL path of the request that failed.' }),
    code: Type.String({ description: 'A code from the error catalog.' }),
    remedy: Type.String({ description: 'How to fix the problem, with a command if there is one.' }),
    data: Type.Record(
      Type.String(),
      Type.Union([Type.String(), Type.Number(), Type.Boolean(), Type.Null(), Type.Array(Type.String())]),
      { description: 'The values mentioned in the error message, in machine-readable form.' },
    ),
  },
  { $id: 'Problem', additionalProperties: false },
);
export type Problem = Static<typeof Problem>;

/** A response that is a list. It is an object, so that it can gain fields. */
export const Listing = <Name extends string, Item extends TSchema>(name: Name, item: Item) =>
  Type.Object({ [name]: Type.Array(item) } as Record<Name, TArray<Item>>, { additionalProperties: false });

export const Changed = Type.Boolean({ description: 'False if the requested state already held.' });

export const ChangeReport = Type.Object({ changed: Changed }, { additionalProperties: false });
export type ChangeReport = Static<typeof ChangeReport>;

export const Revocation = Type.Object(
  {
    changed: Changed,
    name: Nullable(Type.String({ description: 'The name of the token, or the ID of the invitation, that has ended.' })),
  },
  { additionalProperties: false },
);
export type Revocation = Static<typeof Revocation>;

/** Names a token or an invitation in a path, which must not contain its secret. */
export const GrantReference = Type.String({
  description: 'The name or ID, or `sha256:` and the SHA-256 of the secret in lowercase hexadecimal.',
});

export const Advice = Type.Array(Type.String(), {
  description: 'Paragraphs that tell the user what the change has left to check or do. Often empty.',
});
export interface Advised {
  readonly advice: string[];
}

/** The response to a change request. `outcome` is null if the request did not wait. */
export const CommandAnswer = Type.Object(
  {
    changed: Changed,
    acceptance: Type.Ref('CommandAcceptance'),
    outcome: Nullable(Type.Ref('CommandOutcome')),
    advice: Advice,
  },
  { $id: 'CommandAnswer', additionalProperties: false },
);
export interface CommandAnswer extends Advised {
  readonly changed: boolean;
  readonly acceptance: CommandAcceptance;
  readonly outcome: CommandOutcome | null;
}

/** The result of a failover test, as measured by the client that ran it. */
export const FailoverTestReport = Type.Object(
  {
    downtimeMs: Nullable(
      Type.Integer({
        minimum: 0,
        description: 'How long the services were unavailable to clients during the failover test.',
      }),
    ),
    slowest: Type.Optional(FailoverStep),
    rejoined: Type.Boolean({
      description: 'Whether the node that the failover test powered off has rejoined the cluster.',
    }),
    failure: Type.Optional(
      Type.String({ maxLength: 200, description: 'Why the failover test failed; absent if it passed.' }),
    ),
  },
  { additionalProperties: false },
);
export type FailoverTestReport = Static<typeof FailoverTestReport>;

export const EventList = Type.Object(
  {
    oldest: Type.Integer({ description: 'The `seq` of the oldest entry in the event log; 0 if it is empty.' }),
    missed: Type.Boolean({
      description:
        'True if some events after the sequence number `after` are missing because the event log has discarded them.',
    }),
    events: Type.Array(Type.Ref('JournalEntry'), { description: 'The events, oldest first.' }),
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
    document: Type.String({ description: 'The configuration, as YAML.' }),
  },
  { $id: 'CurrentConfiguration', additionalProperties: false },
);
export type CurrentConfiguration = Static<typeof CurrentConfiguration>;

export { TokenName, UserName };

const TOKEN = {
  name: TokenName,
  user: UserName,
  role: UserRole,
  createdAt: Type.String({ format: 'date-time' }),
  expiresAt: Nullable(Type.String({ format: 'date-time' })),
  revision: Revision,
};

export const TokenSummary = Type.Object(
  {
    ...TOKEN,
    lastUsedAt: Nullable(
      Type.String({
        format: 'date-time',
        description: 'When a node last accepted the token. Null if no use is recorded.',
      }),
    ),
  },
  { $id: 'TokenSummary', additionalProperties: false },
);
export type TokenSummary = Static<typeof TokenSummary>;

export const TokenListing = Type.Object(
  {
    tokens: Type.Array(Type.Unsafe<TokenSummary>(Type.Ref('TokenSummary'))),
    missingNodes: Type.Array(Type.String(), {
      description: 'The nodes that did not answer. They may have accepted a token after its `lastUsedAt`.',
    }),
  },
  { additionalProperties: false },
);
export type TokenListing = Static<typeof TokenListing>;

export const CreatedToken = Type.Object(
  {
    changed: Changed,
    ...TOKEN,
    token: Type.String({
      description: "The token's secret. It is not stored, so it is empty if the token already existed.",
    }),
  },
  { $id: 'CreatedToken', additionalProperties: false },
);
export type CreatedToken = Static<typeof CreatedToken>;

export const InvitationSummary = Type.Object(
  {
    id: Type.String(),
    user: Type.String({ description: 'The user who created the invitation.' }),
    expiresAt: Type.String({ format: 'date-time' }),
    node: Nullable(Type.String({ description: 'The host that has used the invitation.' })),
    replaces: Nullable(Type.String({ description: 'The node whose host the invited host replaces.' })),
  },
  { $id: 'InvitationSummary', additionalProperties: false },
);
export type InvitationSummary = Static<typeof InvitationSummary>;

export const CreatedInvitation = Type.Object(
  {
    id: Type.String({ description: 'Names the invitation in lists and in the audit trail. It is not secret.' }),
    invitation: Type.String({
      description: 'The invitation for `nyxctl join`. It is shown only once and is not stored.',
    }),
    expiresAt: Type.String({ format: 'date-time' }),
    replaces: Nullable(Type.String({ description: 'The node whose host the invited host replaces.' })),
  },
  { $id: 'CreatedInvitation', additionalProperties: false },
);
export type CreatedInvitation = Static<typeof CreatedInvitation>;

/** A password that is being set. */
export const NewPassword = Type.String({ minLength: PASSWORD_LENGTH_MIN, maxLength: 1024 });
/** A password that is presented for verification. */
export const PresentedPassword = Type.String({ maxLength: 1024 });

export const CreatedSession = Type.Object(
  {
    token: Type.String({ description: 'The token for `Authorization: Bearer TOKEN`, valid on every node.' }),
    name: UserName,
    role: UserRole,
    expiresAt: Type.String({ format: 'date-time' }),
  },
  { $id: 'CreatedSession', additionalProperties: false },
);
export type CreatedSession = Static<typeof CreatedSession>;

export const SessionView = Type.Object(
  {
    name: Type.String({
      description:
        "The signed-in user, or the token's owner. For a request on the Unix socket, the client's self-declared name, which is not verified.",
    }),
    role: UserRole,
    expiresAt: Nullable(
      Type.String({
        format: 'date-time',
        description: 'When the session or token expires; null if it does not.',
      }),
    ),
  },
  { $id: 'SessionView', additionalProperties: false },
);
export type SessionView = Static<typeof SessionView>;

export const SignInCode = Type.Object(
  { code: Type.String(), user: Type.String(), expiresAt: Type.String({ format: 'date-time' }) },
  { $id: 'SignInCode', additionalProperties: false },
);
export type SignInCode = Static<typeof SignInCode>;

export const KeyAndChain = Type.Object(
  {
    keyPem: Type.String({ maxLength: 65_536, description: 'The unencrypted private key, as PEM.' }),
    certificatePem: Type.String({ maxLength: 65_536, description: 'The certificate followed by its issuers, as PEM.' }),
  },
  { additionalProperties: false },
);
export type KeyAndChain = Static<typeof KeyAndChain>;

export const CertificateView = Type.Object(
  {
    fingerprint: Nullable(
      Type.String({
        description:
          "The fingerprint that clients pin: the SHA-256 of the cluster's CA certificate, " +
          'in hexadecimal with colons. Null without a certificate.',
      }),
    ),
    startsAt: Nullable(Type.String({ format: 'date-time', description: "When this node's certificate became valid." })),
    expiresAt: Nullable(Type.String({ format: 'date-time', description: "When this node's certificate expires." })),
    authority: Nullable(Type.String({ description: "The cluster's CA certificate as PEM." })),
    node: Nullable(
      Type.Object(
        { issuer: Type.Enum(['cluster', 'site']), fingerprint: Type.String() },
        {
          additionalProperties: false,
          description: 'The certificate that this node presents to browsers, with its SHA-256 fingerprint.',
        },
      ),
    ),
    address: Nullable(
      Type.String({
        description: "The listener's first address, such as `[::]:2224`. Null while it is down or disabled.",
      }),
    ),
    names: Type.Array(Type.String(), {
      description: 'The names and addresses of this host, including floating addresses that may fail over to it.',
    }),
  },
  { $id: 'CertificateView', additionalProperties: false },
);
export type CertificateView = Static<typeof CertificateView>;

export const NodeAddresses = Type.Object(
  {
    node: Type.String(),
    hosts: Type.Array(Type.String(), { description: 'The known host names and addresses of the node.' }),
  },
  { additionalProperties: false },
);
export type NodeAddresses = Static<typeof NodeAddresses>;

/** The cluster status as seen by another node, or the reason why it is unavailable. */
export const PeerView = Type.Object(
  {
    node: Type.String(),
    status: Type.Union([Type.Ref('StatusView'), Type.Null()]),
    reason: Nullable(Type.String({ description: "Why the other node's status could not be retrieved." })),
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
    failures: Type.Integer({ minimum: 0, description: 'The number of recorded operation failures.' }),
  },
  { $id: 'ClusterSample', additionalProperties: false },
);
export type ClusterSample = Static<typeof ClusterSample>;

export const LinkTrend = Type.Object(
  {
    peer: Type.String(),
    link: Type.Integer({ minimum: 0 }),
    roundTripUs: Type.Array(Nullable(Type.Number()), {
      description:
        'The round-trip times of the last hour, one every ten seconds, oldest first; null while the link was down.',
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
