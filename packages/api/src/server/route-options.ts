import type { ServerResponse } from 'node:http';
import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import type {
  ClusterService,
  Doctor,
  Equipment,
  JournalEntry,
  ReplicatedVolume,
  StatusView,
  Warning,
} from '@nyx/crm/contract';
import type { InvitationStore } from '../io/invitation-store.ts';
import type { Sessions } from '../io/sessions.ts';
import type { TokenStore } from '../io/token-store.ts';
import type { CertificateView } from '../schemas.ts';

/** What the routes are built from; each takes what it needs. */
export interface RouteOptions {
  readonly service: ClusterService;
  readonly doctor: Doctor;
  readonly equipment: Equipment;
  /** The entries that tell of outages, also those that the journal has dropped. */
  readonly outages: () => JournalEntry[];
  /** The replicated disks of this host as they are now. Never rejects. */
  readonly volumes: () => Promise<readonly ReplicatedVolume[]>;
  readonly tokens: TokenStore;
  readonly invitations: InvitationStore;
  readonly sessions: Sessions;
  /** The streams that are open, to be ended with the API. */
  readonly streams: Set<ServerResponse>;
  /** The TLS listener as it is now. Resolves once it is known whether there is one. */
  readonly certificate: () => Promise<CertificateView>;
  /** What is wrong with the API itself, to be shown in the status. */
  readonly warnings: () => readonly Warning[];
}

/** One REST resource. */
export type RoutePlugin = FastifyPluginAsyncTypebox<RouteOptions>;

/** The status as the API tells it: the cluster's, and what is wrong with the API itself. */
export function statusOf({ service, warnings }: Pick<RouteOptions, 'service' | 'warnings'>): StatusView {
  const status = service.status();
  const more = warnings();
  return more.length === 0 ? status : { ...status, warnings: [...status.warnings, ...more] };
}
