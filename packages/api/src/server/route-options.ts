import type { ServerResponse } from 'node:http';
import type { Readable } from 'node:stream';
import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import type {
  AuditQuery,
  ClusterHistory,
  ClusterService,
  Doctor,
  DrbdLayouts,
  Equipment,
  HostStepRequest,
  HostStepResult,
  NodeAuditRecords,
  NodeTokenUses,
  Registry,
  ReplicatedVolume,
  ResourceLogPart,
  ResourceLogQuestion,
  Standby,
} from '@nyx/contract';
import type { MonotonicClock } from '@nyx/foundation';
import type { Invitations } from '../access/invitations.ts';
import type { Sessions } from '../access/sessions.ts';
import type { Tokens } from '../access/tokens.ts';
import type { AuditTrail } from '../audit/audit-trail.ts';
import type { CertificateView } from '../http/schemas.ts';
import type { NodeCertificates } from '../tls/certificate.ts';

/** The dependencies of the routes. Each route uses only some of them. */
export interface RouteOptions {
  readonly service: ClusterService;
  readonly clock: MonotonicClock;
  readonly audit: AuditTrail;
  /** Returns the audit records of the nodes that answer within `limitMs`, by node ID. Never rejects. */
  readonly askAuditTrails?:
    | ((query: AuditQuery, limitMs: number) => Promise<ReadonlyMap<number, NodeAuditRecords>>)
    | undefined;
  /** Returns the uses of tokens that the nodes report within `limitMs`, by node ID. Never rejects. */
  readonly askTokenUses?: ((limitMs: number) => Promise<ReadonlyMap<number, NodeTokenUses>>) | undefined;
  /** Returns the agent logs of the nodes that answer in time, by node ID. Never rejects. */
  readonly askResourceLogs?: (question: ResourceLogQuestion) => Promise<ReadonlyMap<number, ResourceLogPart>>;
  /** Returns the DRBD resources of the hosts that answer in time, by node ID. Never rejects. */
  readonly askDrbdLayouts?: () => Promise<ReadonlyMap<number, DrbdLayouts>>;
  /** Returns the saved part of the state, and the private files of the hosts that answer in time. */
  readonly collectBackup?: () => Promise<object>;
  /** Runs a step of a handover on all hosts, and returns the results that arrive in time, by node ID. Never rejects. */
  readonly askHosts?: (request: HostStepRequest) => Promise<ReadonlyMap<number, HostStepResult>>;
  /** Returns the archive of a support bundle for the last `hours`. Rejects with `NYX_API_REPORT_FAILED`. */
  readonly createReport?: (hours: number) => Promise<Readable>;
  readonly doctor: Doctor;
  readonly standby?: Standby;
  readonly equipment: Equipment;
  /** Returns the current history, including the outages that the event log has already discarded. */
  readonly history: () => ClusterHistory;
  /** Returns the current state of this host's replicated volumes. Never rejects. */
  readonly volumes: () => Promise<readonly ReplicatedVolume[]>;
  /** Returns the registry of this node's ring process. Rejects with `NYX_RING_UNREACHABLE`. */
  readonly registry: () => Promise<Registry>;
  readonly tokens: Tokens;
  readonly invitations: Invitations;
  readonly sessions: Sessions;
  /** The open event streams, which are ended when the API closes. */
  readonly streams: Set<ServerResponse>;
  /** Returns the TLS listener's current certificate and address. Waits until the listener has started or failed. */
  readonly certificate: () => Promise<CertificateView>;
  /** Installs or removes the site certificate. The next call of `certificate` puts the change into effect. */
  readonly setSiteCertificate: NodeCertificates['setSite'];
}

/** A Fastify plugin with the routes of one REST resource. */
export type RoutePlugin = FastifyPluginAsyncTypebox<RouteOptions>;
