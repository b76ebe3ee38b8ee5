/**
 * Starts a node's API and its listeners.
 *
 * The Unix socket is the local operator's only access, so startup fails without it. If the TLS listener fails (port in
 * use, invalid certificate), the node keeps running without it and the status shows a warning with the reason.
 */
import { mkdir } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { ClusterService, Doctor, Equipment, Registry, ReplicatedVolume, Warning } from '@nyx/crm/contract';
import { isNyxError, type Log, type MonotonicClock, NyxError, type Random, type WallClock } from '@nyx/foundation';
import { type KeyGroup, SessionKeys } from '../access/session-keys.ts';
import { AuditTrail } from '../audit/audit-trail.ts';
import type { CertificateView } from '../schemas.ts';
import { asRemote } from '../server/access.ts';
import { createApi } from '../server/create-api.ts';
import type { RouteOptions } from '../server/route-options.ts';
import {
  type CertificateSource,
  NodeCertificates,
  type ServerCertificate,
  type TlsCertificate,
} from './certificate.ts';
import { type InvitationStore, openInvitationStore } from './invitation-store.ts';
import { listenOnSocket, type TlsListener } from './listener.ts';
import { openOutageStore } from './outage-store.ts';
import { startProxy } from './proxy-thread.ts';
import { Sessions } from './sessions.ts';
import { openTokenStore, type TokenStore } from './token-store.ts';

export interface StartApiOptions {
  readonly service: ClusterService;
  /** Offers this node's audit records to its peers, and returns the function that asks for theirs. */
  readonly shareAuditTrail?: (read: AuditTrail['read']) => Promise<RouteOptions['askAuditTrails']>;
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
  readonly log: Log;
  readonly clock: MonotonicClock;
  readonly wallClock: WallClock;
  readonly random: Random;
  /** The path of the API's Unix socket; `/run/nyx/api.sock` by default. */
  readonly socketPath?: string;
  /** The directory for the certificate and the tokens; `/var/lib/nyx/api` by default. */
  readonly directory?: string;
  /**
   * The address of the TLS listener, or `null` to disable it. Defaults to port 2224 on `::` (all IPv4 and IPv6
   * addresses).
   */
  readonly tls?: { readonly host: string; readonly port: number } | null;
  /** The entry point of the proxy thread, which handles TLS connections. It calls `serveProxy`. */
  readonly proxyProgram: URL;
  /** The directory of the web console's files. If omitted, the API runs without the console. */
  readonly consoleDirectory?: string;
  /** The entry point of the thread that issues this node's certificate. It calls `serveIssue`. */
  readonly issuerProgram: URL;
}

export interface StartedApi {
  readonly socketPath: string;
  certificate(): CertificateView;
  /**
   * Switches to a new certificate for new connections if needed: a month before expiry, when the cluster key has
   * changed, or when the files of the site certificate have changed. Call this periodically. Never rejects.
   */
  renewCertificate(): Promise<void>;
  /** Returns warnings about the API itself. They also appear in the status. */
  warnings(): readonly Warning[];
  /** Makes sessions valid on all nodes in the group. Runs until the ring connection is lost, and then rejects. */
  shareSessions(group: KeyGroup): Promise<void>;
  /** Ends all requests and streams, stops listening and removes the socket. */
  close(): Promise<void>;
}

export const API_SOCKET_PATH = '/run/nyx/api.sock';
export const API_DIRECTORY = '/var/lib/nyx/api';
export const API_PORT = 2224;

/** A placeholder for a store whose file cannot be read. It is empty, and rejects every change with `reason`. */
function unusable(reason: NyxError): TokenStore & InvitationStore {
  const refuse = async (): Promise<never> => {
    throw reason;
  };
  return {
    list: () => [],
    stored: () => [],
    create: refuse,
    revoke: refuse,
    use: refuse,
    noteGiven: refuse,
    onChange: () => {},
  };
}

class ApiParts {
  readonly #warnings: Warning[] = [];
  certificate: CertificateView = { fingerprint: null, expires: null, authority: null, address: null };

  get warnings(): readonly Warning[] {
    return this.#warnings;
  }

  warn(error: unknown, log: Log): NyxError {
    const known = isNyxError(error)
      ? error
      : new NyxError('NYX_API_LISTENER_DOWN', `The API is not reachable remotely: ${(error as Error).message}.`, {
          cause: error,
        });
    log.log('warn', known.message, { code: known.code });
    this.#warnings.push({ code: known.code, message: known.message, remedy: known.remedy });
    return known;
  }
}

/** The TLS listener and its certificate. */
class TlsPart {
  readonly #loadCertificate: () => Promise<ServerCertificate>;
  readonly #parts: ApiParts;
  readonly #log: Log;
  #shown: ServerCertificate | null = null;
  #listener: TlsListener | null = null;
  #renewalError: Error | null = null;
  #renewal: Promise<void> | null = null;

  constructor(loadCertificate: () => Promise<ServerCertificate>, parts: ApiParts, log: Log) {
    this.#loadCertificate = loadCertificate;
    this.#parts = parts;
    this.#log = log;
  }

  /** Starts the TLS listener. On failure, adds a warning to the status. */
  async start(listen: (certificate: TlsCertificate) => Promise<TlsListener>): Promise<void> {
    try {
      const certificate = await this.#loadCertificate();
      this.#listener = await listen(certificate.tls);
      this.#publish(certificate, this.#listener.address);
    } catch (error) {
      this.#parts.warn(error, this.#log);
    }
  }

  /** Renews the certificate if needed. Concurrent calls share one renewal. */
  renew(): Promise<void> {
    this.#renewal ??= this.#renew().finally(() => {
      this.#renewal = null;
    });
    return this.#renewal;
  }

  async #renew(): Promise<void> {
    if (this.#listener === null) return;
    try {
      const certificate = await this.#loadCertificate();
      this.#renewalError = null;
      if (isDeepStrictEqual(certificate, this.#shown)) return;
      if (!isDeepStrictEqual(certificate.tls, this.#shown?.tls)) this.#listener.renew(certificate.tls);
      this.#publish(certificate, this.#listener.address);
    } catch (error) {
      const reason = (error as Error).message;
      if (reason !== this.#renewalError?.message)
        this.#log.log('warn', 'Cannot renew the API certificate; keeping the previous one', { reason });
      this.#renewalError = error as Error;
    }
  }

  #publish(certificate: ServerCertificate, address: string): void {
    const { fingerprint, expires } = certificate.view;
    this.#shown = certificate;
    this.#parts.certificate = { ...certificate.view, address };
    this.#log.log('info', 'The API is listening', { address, fingerprint, expires });
  }

  async close(): Promise<void> {
    await this.#listener?.close();
  }
}

/**
 * Starts the API. Resolves once the socket is listening and the TLS listener has started or failed. Rejects with
 * `NYX_API_SOCKET_IN_USE`, among other errors.
 */
export async function startApi(options: StartApiOptions): Promise<StartedApi> {
  const { service, log } = options;
  const directory = options.directory ?? API_DIRECTORY;
  const socketPath = options.socketPath ?? API_SOCKET_PATH;
  const parts = new ApiParts();
  // An unusable file disables only its own store, and does not stop the API from starting.
  const opened = async <Store>(open: () => Promise<Store>): Promise<Store | ReturnType<typeof unusable>> => {
    try {
      await mkdir(directory, { recursive: true, mode: 0o700 });
      return await open();
    } catch (error) {
      return unusable(parts.warn(error, log));
    }
  };
  const tokens = await opened(() => openTokenStore(join(directory, 'tokens.json'), options));
  const invitations = await opened(() => openInvitationStore(join(directory, 'invitations.json'), options));
  const audit = new AuditTrail({ ...options, directory: join(directory, 'audit'), node: service.status().seenBy });
  const outages = await openOutageStore(join(directory, 'outages.json'), service, log);
  const sessionKeys = await SessionKeys.open(join(directory, 'session-keys.json'), service, log);
  const sessions = new Sessions({ ...options, sessionKeys });
  const certificates = new NodeCertificates({ ...options, directory });
  const tls = new TlsPart(() => certificates.load(), parts, log);
  const warnings = (): readonly Warning[] => [...parts.warnings, ...certificates.warnings, ...audit.warnings()];
  const tlsTried = Promise.withResolvers<void>();
  const app = await createApi({
    ...options,
    audit,
    askAuditTrails: await options.shareAuditTrail?.((query) => audit.read(query)),
    outages: outages.entries,
    tokens,
    invitations,
    sessions,
    // A request on the Unix socket can arrive early, so wait until the TLS listener has started or failed.
    certificate: async () => {
      await tlsTried.promise;
      await tls.renew();
      return parts.certificate;
    },
    setSiteCertificate: (site) => certificates.setSite(site),
    warnings,
  });
  const socket = await listenOnSocket(socketPath, (request, response) => app.routing(request, response));
  log.log('info', 'The API is listening', { address: socketPath });
  const remote = await listenOnSocket(
    join(dirname(socketPath), 'listener', basename(socketPath)),
    asRemote(app.routing),
  );
  const bind = options.tls === undefined ? { host: '::', port: API_PORT } : options.tls;
  if (bind !== null) {
    const { consoleDirectory = '' } = options;
    await tls.start((certificate) =>
      startProxy(options.proxyProgram, { bind, certificate, socketPath: remote.address, consoleDirectory }, log),
    );
  }
  tlsTried.resolve();
  const close = async (): Promise<void> => {
    // Close Fastify before the listeners: it ends the event streams cleanly, so that clients notice the shutdown.
    await app.close();
    await Promise.all([socket.close(), remote.close(), tls.close(), outages.close()]);
    await audit.close();
  };
  let closed: Promise<void> | null = null;
  return {
    socketPath,
    certificate: () => parts.certificate,
    renewCertificate: () => tls.renew(),
    warnings,
    shareSessions: (group) => sessionKeys.exchange(group),
    close: () => {
      closed ??= close();
      return closed;
    },
  };
}
