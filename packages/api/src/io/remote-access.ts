/**
 * Keeps the listener running with the current addresses and certificates, and explains why remote clients cannot
 * connect. Every failure is retried and only causes a warning.
 */
import type { RequestListener } from 'node:http';
import { isIPv6 } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { isNyxError, type Log, NyxError, t } from '@nyx/foundation';
import type { CertificateView } from '../http/schemas.ts';
import type { ListenerSettings } from '../listener/control-protocol.ts';
import type { RunningServer } from '../listener/servers.ts';
import type { ServerCertificate } from '../tls/certificate.ts';
import { ListenerControl } from './listener-control.ts';
import { type ListenerLaunch, type ListenerProcess, listenerChild, listenerUnit } from './listener-process.ts';
import { openListenerSockets } from './listener-sockets.ts';

interface ListenAddresses {
  /** The IP addresses to bind; `::` stands for all. */
  readonly hosts: readonly string[];
  readonly port: number;
  /** Configured addresses and networks of which this host should have one, but has none. */
  readonly missing?: readonly string[];
}

export interface RemoteAccessOptions {
  /** Returns where to listen now; it is called every second. With `null`, no listener is started. */
  readonly tls: (() => ListenAddresses) | null;
  readonly listener: ListenerLaunch;
  /** The directory of the web console's files, for a listener that the manager starts. If omitted, there is no console. */
  readonly consoleDirectory?: string;
  readonly log: Log;
}

const CHECK_EVERY_MS = 1000;
/** How long the first listener may take to start before it counts as down. */
const START_MS = 15_000;
/** How long a caller waits for the listener to take a new certificate. */
const RENEWAL_MS = 2000;
const EXIT_MS = 1000;
const EXIT_LOG_EVERY_CHECKS = 60;

const endpointText = (host: string, port: number): string => `${isIPv6(host) ? `[${host}]` : host}:${port}`;

const listenerDown = (message: string, remedy?: string): NyxError =>
  new NyxError('NYX_API_LISTENER_DOWN', message, remedy === undefined ? {} : { remedy });

const asProblem = (error: unknown): NyxError =>
  isNyxError(error) ? error : listenerDown(t`The API is not reachable remotely: ${(error as Error).message}.`);

function bindProblem(host: string, port: number, code: string): NyxError {
  const problem = (reason: string, remedy?: string) =>
    listenerDown(t`The API cannot listen on ${endpointText(host, port)}: ${reason}.`, remedy);
  if (code === 'EADDRINUSE')
    return problem(
      t`the port is already in use`,
      t`Nyx keeps trying. To find the other process, run on that node: [[ss -ltnp 'sport = :${port}']]`,
    );
  if (code === 'EACCES')
    return problem(
      t`the listener may not use a privileged port`,
      t`Set listener.port to 1024 or higher, or give nyx-listener.service the capability CAP_NET_BIND_SERVICE.`,
    );
  return problem(code === 'EADDRNOTAVAIL' ? t`this host does not have that address` : `error ${code}`);
}

export class RemoteAccess {
  /** Resolves when the first listener has tried its addresses, or has failed. */
  readonly started: Promise<void>;
  /** Resolves with {@link started}, or when the listener is overdue. */
  readonly due: Promise<void>;
  readonly #options: RemoteAccessOptions;
  readonly #directory: string;
  readonly #loadCertificate: () => Promise<ServerCertificate>;
  readonly #process: ListenerProcess;
  readonly #control: ListenerControl;
  readonly #start = Promise.withResolvers<void>();
  readonly #due = Promise.withResolvers<void>();
  readonly #closing = new AbortController();
  readonly #onChecked: () => void;
  #applied = Promise.withResolvers<void>();
  #isStarting = true;
  #running: Promise<void> | null = null;
  #renewal = Promise.resolve();
  #isRenewalQueued = false;
  #sockets: RunningServer | null = null;
  #addresses: ListenAddresses = { hosts: [], port: 0 };
  #certificate: ServerCertificate | null = null;
  #settings: ListenerSettings = null;
  #listening: readonly string[] = [];
  #checkError: NyxError | null = null;
  #certificateError: NyxError | null = null;
  #checksSinceExitLog = EXIT_LOG_EVERY_CHECKS;

  /** `directory` is for the listener's sockets. `onChecked` is called every second, and whenever the problems may have changed. */
  constructor(
    options: RemoteAccessOptions,
    directory: string,
    loadCertificate: () => Promise<ServerCertificate>,
    onChecked: () => void,
  ) {
    const { listener, consoleDirectory = '' } = options;
    this.#options = options;
    this.#directory = directory;
    this.#loadCertificate = loadCertificate;
    this.#onChecked = onChecked;
    this.#process =
      'unit' in listener
        ? listenerUnit(listener.unit)
        : listenerChild(listener, { sockets: directory, console: consoleDirectory }, this.#noteExit.bind(this));
    this.#control = new ListenerControl(this.#process, () => this.#noteState());
    this.started = this.#start.promise;
    this.due = this.#due.promise;
  }

  get certificate(): CertificateView {
    const view = this.#certificate?.view ?? {
      fingerprint: null,
      startsAt: null,
      expiresAt: null,
      authority: null,
      node: null,
      names: [],
    };
    return { ...view, address: this.#listening[0] ?? null };
  }

  /** Starts the listener in the background. `handle` gets the requests that it forwards. */
  begin(handle: RequestListener): void {
    setTimeout(() => this.#endWait(), START_MS).unref();
    this.#running = this.#run(handle);
    void this.renew();
  }

  /** Passes on a changed certificate. Calls share a renewal only if it has not yet read the files. Never rejects. */
  renew(): Promise<void> {
    if (this.#isRenewalQueued) return this.#renewal;
    this.#isRenewalQueued = true;
    this.#renewal = this.#renewal.then(() => {
      this.#isRenewalQueued = false;
      return this.#renew();
    });
    return this.#renewal;
  }

  /** Ends the listener, in bounded time even if it hangs. */
  async close(): Promise<void> {
    this.#closing.abort();
    this.#start.resolve();
    await this.#running;
    await Promise.all([this.#sockets?.close(), this.#control.close(EXIT_MS)]);
  }

  async #run(request: RequestListener): Promise<void> {
    const { tls, listener } = this.#options;
    const { signal } = this.#closing;
    const handlers = { request, control: this.#control.accept.bind(this.#control) };
    while (!signal.aborted) {
      this.#checksSinceExitLog += 1;
      try {
        this.#addresses = tls?.() ?? this.#addresses;
        this.#sockets ??= await openListenerSockets(this.#directory, listener.account?.gid ?? null, handlers);
        if (tls !== null) this.#control.check();
        this.#sendSettings();
        this.#checkError = null;
      } catch (error) {
        this.#checkError = asProblem(error);
      }
      if (tls === null || this.#checkError !== null) this.#endStart();
      this.#publish();
      await delay(CHECK_EVERY_MS, undefined, { signal }).catch(() => {});
    }
  }

  async #renew(): Promise<void> {
    if (this.#options.tls === null) return;
    try {
      this.#certificate = await this.#loadCertificate();
      this.#certificateError = null;
    } catch (error) {
      this.#certificateError = isNyxError(error)
        ? error
        : listenerDown(t`The API certificate cannot be issued: ${(error as Error).message}.`);
      this.#endStart();
      return;
    }
    this.#publish();
    const before = this.#settings;
    this.#sendSettings();
    if (this.#settings !== before && this.#control.state.kind === 'up')
      await Promise.race([this.#applied.promise, delay(RENEWAL_MS, undefined, { ref: false })]);
  }

  #sendSettings(): void {
    const { hosts, port } = this.#addresses;
    const certificate = this.#certificate?.tls;
    const settings = certificate && hosts.length > 0 ? { hosts, port, certificate } : null;
    if (!isDeepStrictEqual(settings, this.#settings)) this.#settings = settings;
    this.#control.send(this.#settings);
  }

  #noteState(): void {
    const { state } = this.#control;
    this.#publish();
    if (state.kind !== 'up' || state.settings !== this.#settings || this.#certificate === null) return;
    this.#applied.resolve();
    this.#applied = Promise.withResolvers();
    this.#endStart();
  }

  #noteExit(status: string, output: string): void {
    this.#endStart();
    if (this.#closing.signal.aborted || this.#checksSinceExitLog < EXIT_LOG_EVERY_CHECKS) return;
    this.#checksSinceExitLog = 0;
    this.#options.log.log('warn', 'The listener exited and will be restarted', { status, output });
  }

  #endStart(): void {
    this.#endWait();
    this.#start.resolve();
  }

  #endWait(): void {
    this.#isStarting = false;
    this.#publish();
    this.#due.resolve();
  }

  /** The listener's latest result for each address. */
  #results() {
    const { state } = this.#control;
    if (state.kind !== 'up' || state.settings === null) return [];
    const { hosts, port } = state.settings;
    return hosts.map((host, index) => ({ host, port, result: state.results[index] }));
  }

  problems(): readonly NyxError[] {
    const { hosts, missing = [] } = this.#addresses;
    const { kind } = this.#control.state;
    const problems = [this.#checkError, this.#certificateError].filter((error) => error !== null);
    if (missing.length > 0) {
      const message = t`The API cannot listen on ${missing.join(', ')}: this host has no such address.`;
      problems.push(listenerDown(message, t`Bring the interface up, or correct listener.addresses. Nyx keeps trying.`));
    }
    if (kind !== 'up' && hosts.length > 0 && !this.#isStarting) {
      const message =
        kind === 'down'
          ? t`The API is not reachable remotely: the listener is not running.`
          : t`The API is not reachable remotely: the listener is not responding.`;
      problems.push(listenerDown(message, this.#process.remedy));
    }
    for (const { host, port, result } of this.#results())
      if (typeof result === 'string') problems.push(bindProblem(host, port, result));
    return problems;
  }

  /** Updates the addresses, and logs the new ones. */
  #publish(): void {
    if (this.#closing.signal.aborted) return;
    const { log } = this.#options;
    // The reported port counts only if the kernel chose it. Otherwise a hostile listener could redirect clients.
    const listening = this.#results().flatMap(({ host, port, result }) =>
      typeof result === 'number' ? [endpointText(host, port || result)] : [],
    );
    for (const address of listening)
      if (!this.#listening.includes(address)) log.log('info', 'The API is listening', { address });
    this.#listening = listening;
    this.#onChecked();
  }
}
