/**
 * Starts a node's API and its listeners.
 *
 * The Unix socket is the local operator's only access, so startup fails without it. If the TLS listener fails (port in
 * use, invalid certificate), the node keeps running without it and reports a problem with the reason.
 */

import { basename, dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type {
  ClusterService,
  Doctor,
  Equipment,
  NodeProblem,
  NodeTokenUses,
  Registry,
  ReplicatedVolume,
} from '@nyx/contract';
import { problemOn } from '@nyx/contract/problems';
import { errorMessage, type MonotonicClock, type Random, type WallClock } from '@nyx/foundation';
import { createDirectories } from '@nyx/foundation/files';
import { Invitations } from '../access/invitations.ts';
import { type KeyGroup, SessionKeys } from '../access/session-keys.ts';
import { Sessions } from '../access/sessions.ts';
import { Tokens } from '../access/tokens.ts';
import { AuditTrail } from '../audit/audit-trail.ts';
import { createApi } from '../create-api.ts';
import type { CertificateView } from '../http/schemas.ts';
import { listenOnSocket } from '../listener/servers.ts';
import { asRemote } from '../server/access.ts';
import type { RouteOptions } from '../server/route-options.ts';
import { openOutageStore } from '../storage/outage-store.ts';
import { TokenUses } from '../storage/token-uses.ts';
import { type CertificateSource, NodeCertificates } from '../tls/certificate.ts';
import { RemoteAccess, type RemoteAccessOptions } from './remote-access.ts';

export interface StartApiOptions
  extends RemoteAccessOptions,
    Pick<
      RouteOptions,
      'askResourceLogs' | 'askDrbdLayouts' | 'askHosts' | 'collectBackup' | 'createReport' | 'standby'
    > {
  readonly service: ClusterService;
  /** Offers this node's audit records to its peers, and returns the function that asks for theirs. */
  readonly shareAuditTrail?: (read: AuditTrail['read']) => Promise<RouteOptions['askAuditTrails']>;
  /** Does the same for the times at which this node last accepted each token. */
  readonly shareTokenUses?: (read: () => Promise<NodeTokenUses>) => Promise<RouteOptions['askTokenUses']>;
  /** Receives all problems of the API after each change. */
  readonly onProblems?: (problems: readonly NodeProblem[]) => void;
  readonly doctor: Doctor;
  readonly equipment: Equipment;
  /** Returns this host's replicated volumes, for the metrics. */
  readonly volumes: () => Promise<readonly ReplicatedVolume[]>;
  /** Returns the registry of this node's ring process. Rejects with `NYX_RING_UNREACHABLE`. */
  readonly registry: () => Promise<Registry>;
  /** Returns the current inputs for the TLS listener's certificate. */
  readonly certificateSource: () => Promise<CertificateSource>;
  /** Returns the current cluster key. Called for each request of a session, and must not throw. */
  readonly clusterKey: () => Uint8Array;
  readonly clock: MonotonicClock;
  readonly wallClock: WallClock;
  readonly random: Random;
  /** The path of the API's Unix socket; `/run/nyx/api.sock` by default. */
  readonly socketPath?: string;
  /** The directory for the certificate and the API's other files; `/var/lib/nyx/api` by default. */
  readonly directory?: string;
}

export interface StartedApi {
  readonly socketPath: string;
  /** Resolves when the listener has tried its addresses for the first time, or has failed. */
  readonly listenerStarted: Promise<void>;
  certificate(): CertificateView;
  /**
   * Switches to a new certificate for new connections if the cluster key or the site certificate has changed.
   * Call this periodically. Never rejects.
   */
  renewCertificate(): Promise<void>;
  /** Makes sessions valid on all nodes in the group. Runs until the ring connection is lost, and then rejects. */
  shareSessions(group: KeyGroup): Promise<void>;
  /** Ends all requests and streams, stops listening and removes the socket. */
  close(): Promise<void>;
}

export const API_SOCKET_PATH = '/run/nyx/api.sock';
export const API_DIRECTORY = '/var/lib/nyx/api';

/** Returns `listener` beside `api.sock`. A socket with another name gets a directory of its own. */
const listenerDirectoryOf = (socketPath: string): string =>
  basename(socketPath) === 'api.sock' ? join(dirname(socketPath), 'listener') : `${socketPath}.listener`;

/**
 * Starts the API. Resolves once the socket is listening, without waiting for the listener. Rejects with
 * `NYX_API_SOCKET_IN_USE`, among other errors.
 */
export async function startApi(options: StartApiOptions): Promise<StartedApi> {
  const { service, log } = options;
  const directory = options.directory ?? API_DIRECTORY;
  const socketPath = options.socketPath ?? API_SOCKET_PATH;
  // The API starts without its directory too. The parts that need it report their own problems.
  await createDirectories(directory, 0o700).catch((error: unknown) =>
    log.log('warn', 'could not create the directory of the API', { reason: errorMessage(error) }),
  );
  const node = service.status().seenBy;
  const audit = new AuditTrail({ ...options, directory: join(directory, 'audit'), node });
  const outages = await openOutageStore(join(directory, 'outages.json'), service, log);
  const sessionKeys = await SessionKeys.open(join(directory, 'session-keys.json'), service, log);
  const uses = await TokenUses.open(join(directory, 'token-uses.json'), service.users, log);
  const sessions = new Sessions({ ...options, sessionKeys });
  const { secrets } = options.equipment;
  const certificates = new NodeCertificates({ ...options, directory, secrets });
  let reported: readonly NodeProblem[] = [];
  const report = (): void => {
    const errors = [...certificates.problems, ...remote.problems()];
    const problems = [...errors.map((error) => problemOn(node, error)), ...audit.problems()];
    if (isDeepStrictEqual(problems, reported)) return;
    reported = problems;
    for (const { code, message } of errors) log.log('warn', message, { code });
    options.onProblems?.(problems);
  };
  const remote = new RemoteAccess(options, listenerDirectoryOf(socketPath), () => certificates.load(), report);
  const stopRenewing = secrets.onChange(() => void remote.renew());
  const app = await createApi({
    ...options,
    audit,
    askAuditTrails: await options.shareAuditTrail?.((query) => audit.read(query)),
    askTokenUses: await options.shareTokenUses?.(async () => ({ uses: uses.shared() })),
    history: outages.history,
    tokens: new Tokens({ ...options, sessions, uses }),
    invitations: new Invitations(options),
    sessions,
    // A request on the Unix socket can arrive early, so wait until the TLS listener has started or failed.
    certificate: async () => {
      await remote.due;
      await remote.renew();
      return remote.certificate;
    },
    setSiteCertificate: (site, scope) => certificates.setSite(site, scope),
  });
  const socket = await listenOnSocket(socketPath, (request, response) => app.routing(request, response));
  log.log('info', 'The API is listening', { address: socketPath });
  remote.begin(asRemote(app.routing));
  const close = async (): Promise<void> => {
    stopRenewing();
    // Close Fastify before the listeners: it ends the event streams cleanly, so that clients notice the shutdown.
    await app.close();
    await Promise.all([socket.close(), remote.close(), outages.close(), uses.close()]);
    await audit.close();
  };
  let closed: Promise<void> | null = null;
  return {
    socketPath,
    listenerStarted: remote.started,
    certificate: () => remote.certificate,
    renewCertificate: () => remote.renew(),
    shareSessions: (group) => sessionKeys.exchange(group),
    close: () => {
      closed ??= close();
      return closed;
    },
  };
}
