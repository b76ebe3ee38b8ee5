/**
 * Starts the API of a node on its listeners.
 *
 * The unix socket is what the node's own operator has, so it must come up or the start fails. The TLS
 * listener may fail by itself (a port in use, a broken certificate): the node goes on without it, and
 * the status carries a warning that says why.
 */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { ClusterService, Doctor, Equipment, ReplicatedVolume, Warning } from '@nyx/crm/contract';
import { isNyxError, type Log, NyxError, type Random, type WallClock } from '@nyx/foundation';
import type { CertificateView } from '../schemas.ts';
import { createApi } from '../server/create-api.ts';
import { type CertificateSource, currentCertificate, type ServerCertificate } from './certificate.ts';
import { type InvitationStore, openInvitationStore } from './invitation-store.ts';
import { listenOnSocket, type TlsListener } from './listener.ts';
import { openOutageStore } from './outage-store.ts';
import { type KnownCallers, startProxy } from './proxy-thread.ts';
import { Sessions } from './sessions.ts';
import { openTokenStore, type TokenStore } from './token-store.ts';

export interface StartApiOptions {
  readonly service: ClusterService;
  readonly doctor: Doctor;
  readonly equipment: Equipment;
  /** The replicated disks of this host, for its metrics. */
  readonly volumes: () => Promise<readonly ReplicatedVolume[]>;
  /** What the certificate of the TLS listener follows from, as it is at the moment. */
  readonly certificateSource: () => Promise<CertificateSource>;
  readonly log: Log;
  readonly wallClock: WallClock;
  readonly random: Random;
  /** `/run/nyx/api.sock` by default. */
  readonly socketPath?: string;
  /** Where the certificate and the tokens are kept; `/var/lib/nyx/api` by default. */
  readonly directory?: string;
  /** Where the TLS listener is; port 2224 of `::`, which is every address of both families, by default, none with `null`. */
  readonly tls?: { readonly host: string; readonly port: number } | null;
  /** The program of the thread that takes what comes over TLS; it calls `serveProxy`. */
  readonly proxyProgram: URL;
  /** Where the files of the console are; without them there is none, and the API answers all the same. */
  readonly consoleDirectory?: string;
  /** The program of the thread that issues the certificate of this node; it calls `serveIssue`. */
  readonly issuerProgram: URL;
}

export interface StartedApi {
  readonly socketPath: string;
  certificate(): CertificateView;
  /**
   * Looks whether another certificate has to be shown, and shows it to whoever connects from now on: a month before its end, where the node has
   * another name or address, or the cluster another key, and where people have put one there. To be called every now and then. Never rejects.
   */
  renewCertificate(): Promise<void>;
  /** What is wrong with the API itself; the status has it too. */
  warnings(): readonly Warning[];
  /** Ends every request and stream, stops listening and removes the socket. */
  close(): Promise<void>;
}

export const API_SOCKET_PATH = '/run/nyx/api.sock';
export const API_DIRECTORY = '/var/lib/nyx/api';
export const API_PORT = 2224;

/** Stands in for what cannot be read: knows nobody, and says why when that is to change. */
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

/** All who are let in, whichever file they are kept in. */
const knownCallers = (...stores: readonly KnownCallers[]): KnownCallers => ({
  stored: () => stores.flatMap((store) => store.stored()),
  onChange: (listener) => {
    for (const store of stores) store.onChange(listener);
  },
});

class ApiParts {
  readonly #warnings: Warning[] = [];
  certificate: CertificateView = { fingerprint: null, expires: null, authority: null, address: null };
  names: CertificateSource['names'] = [];

  get warnings(): readonly Warning[] {
    return this.#warnings;
  }

  warn(error: unknown, log: Log): NyxError {
    const known = isNyxError(error)
      ? error
      : new NyxError('NYX_API_LISTENER_DOWN', `The API is not reachable from elsewhere: ${(error as Error).message}.`, {
          cause: error,
        });
    log.log('warn', known.message, { code: known.code });
    this.#warnings.push({ code: known.code, message: known.message, remedy: known.remedy });
    return known;
  }
}

/** The TLS listener with the certificate that it shows. */
class TlsPart {
  readonly #look: () => Promise<ServerCertificate>;
  readonly #parts: ApiParts;
  readonly #log: Log;
  #shown: ServerCertificate | null = null;
  #listener: TlsListener | null = null;
  #trouble: Error | null = null;
  #renewal: Promise<void> | null = null;

  constructor(look: () => Promise<ServerCertificate>, parts: ApiParts, log: Log) {
    this.#look = look;
    this.#parts = parts;
    this.#log = log;
  }

  /** Of files that cannot be used, while the former certificate is still shown: the next start would be without TLS. */
  get warnings(): readonly Warning[] {
    const trouble = this.#trouble;
    if (!isNyxError(trouble) || trouble.code !== 'NYX_API_STORED_FILE_INVALID') return [];
    return [{ code: trouble.code, message: trouble.message, remedy: trouble.remedy }];
  }

  /** Listens where it can; else the status says why not. */
  async start(listen: (certificate: ServerCertificate) => Promise<TlsListener>): Promise<void> {
    try {
      const certificate = await this.#look();
      this.#listener = await listen(certificate);
      this.#tell(certificate, this.#listener.address);
    } catch (error) {
      this.#parts.warn(error, this.#log);
    }
  }

  /** Whoever asks while it looks is told with the others. */
  renew(): Promise<void> {
    this.#renewal ??= this.#renew().finally(() => {
      this.#renewal = null;
    });
    return this.#renewal;
  }

  async #renew(): Promise<void> {
    if (this.#listener === null) return;
    try {
      const certificate = await this.#look();
      this.#trouble = null;
      if (certificate.certificatePem === this.#shown?.certificatePem) return;
      this.#listener.renew(certificate);
      this.#tell(certificate, this.#listener.address);
    } catch (error) {
      const reason = (error as Error).message;
      if (reason !== this.#trouble?.message)
        this.#log.log('warn', 'The API goes on with its former certificate', { reason });
      this.#trouble = error as Error;
    }
  }

  #tell(certificate: ServerCertificate, address: string): void {
    const { fingerprint, expires, authorityPem: authority } = certificate;
    this.#shown = certificate;
    this.#parts.certificate = { fingerprint, expires, authority, address };
    this.#log.log('info', 'The API listens', { address, fingerprint, expires });
  }

  async close(): Promise<void> {
    await this.#listener?.close();
  }
}

/** Resolves once the socket listens, and TLS too where it could. Rejects with `NYX_API_SOCKET_IN_USE` among others. */
export async function startApi(options: StartApiOptions): Promise<StartedApi> {
  const { service, log } = options;
  const directory = options.directory ?? API_DIRECTORY;
  const socketPath = options.socketPath ?? API_SOCKET_PATH;
  const parts = new ApiParts();
  /** A file that cannot be used costs what is in it, and nothing else. */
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
  const outages = await openOutageStore(join(directory, 'outages.json'), service, log);
  const sessions = new Sessions(options);
  // A store that cannot be read may have tokens, whose bearers know this node by its certificate.
  const isPinned = (): boolean => tokens.stored().length > 0 || parts.warnings.length > 0;
  const look = async (): Promise<ServerCertificate> => {
    const source = await options.certificateSource();
    parts.names = source.names;
    return currentCertificate({ ...options, directory }, source, isPinned());
  };
  const tls = new TlsPart(look, parts, log);
  const warnings = (): readonly Warning[] => [...parts.warnings, ...tls.warnings];
  const tlsTried = Promise.withResolvers<void>();
  const app = await createApi({
    ...options,
    outages: outages.entries,
    tokens,
    invitations,
    sessions,
    // The socket answers a moment before anybody knows whether TLS does.
    certificate: async () => {
      await tlsTried.promise;
      await tls.renew();
      return { ...parts.certificate, names: [...parts.names] };
    },
    warnings,
  });
  const socket = await listenOnSocket(socketPath, (request, response) => app.routing(request, response));
  log.log('info', 'The API listens', { address: socketPath });
  const bind = options.tls === undefined ? { host: '::', port: API_PORT } : options.tls;
  if (bind !== null) {
    const callers = knownCallers(tokens, invitations, sessions);
    const { consoleDirectory = '' } = options;
    await tls.start((certificate) =>
      startProxy(options.proxyProgram, { bind, certificate, socketPath, consoleDirectory }, callers, log),
    );
  }
  tlsTried.resolve();
  const close = async (): Promise<void> => {
    // The application first: it ends the streams in order, so that their readers know.
    await app.close();
    await Promise.all([socket.close(), tls.close(), outages.close()]);
  };
  let closed: Promise<void> | null = null;
  return {
    socketPath,
    certificate: () => parts.certificate,
    renewCertificate: () => tls.renew(),
    warnings,
    close: () => {
      closed ??= close();
      return closed;
    },
  };
}
