/**
 * Decides which TLS certificates the node presents, and when they are renewed.
 *
 * Every node has a certificate from the cluster's CA, which is renewed a month before it expires. Clients pin the CA,
 * so renewal does not affect them. A node may also have a site certificate, for browsers.
 */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { Warning } from '@nyx/contract';
import { assert, NyxError, t, type WallClock } from '@nyx/foundation';
import type { CertificateView, KeyAndChain } from '../http/schemas.ts';
import { readStoredFile, writeStoredFile } from '../storage/stored-file.ts';
import { type AuthoritySecret, authoritySerial } from './authority-secret.ts';
import type { IssueTask } from './issue-certificate.ts';
import { certificatesIn, readSiteCertificate, storeSiteCertificate } from './site-certificate.ts';

const DAY_MS = 86_400_000;
const RENEWED_BEFORE_MS = 30 * DAY_MS;
const WARNED_BEFORE_MS = 14 * DAY_MS;

/** The keys and certificates for the TLS listener, as plain JSON. */
export interface TlsCertificate {
  /** For clients that ask for `CLUSTER_SERVER_NAME`: the certificate from the cluster's CA, and the CA certificate. */
  readonly cluster: KeyAndChain;
  /** For all other clients. */
  readonly default: KeyAndChain;
}

export interface ServerCertificate {
  readonly tls: TlsCertificate;
  readonly view: Omit<CertificateView, 'address'>;
}

export interface CertificateSource extends AuthoritySecret {
  /** The node's host names and addresses. They are in the view for authenticated clients, not in the certificate. */
  readonly names: readonly string[];
}

interface CertificateOptions {
  readonly directory: string;
  /** The entry point of the worker thread that issues certificates. It calls `serveIssue`. */
  readonly issuerProgram: URL;
  readonly certificateSource: () => Promise<CertificateSource>;
  readonly wallClock: WallClock;
}

interface Issued {
  readonly keyPem: string;
  readonly leaf: X509Certificate;
  readonly authority: X509Certificate;
}

/** Parses the file of an issued certificate: key, certificate and CA certificate. Returns `null` if it is invalid. */
function parseIssued(text: string): Issued | null {
  try {
    const [leaf, authority] = certificatesIn(text);
    const key = createPrivateKey(text);
    if (authority === undefined || !leaf?.checkPrivateKey(key)) return null;
    return { keyPem: String(key.export({ type: 'pkcs8', format: 'pem' })), leaf, authority };
  } catch {
    return null;
  }
}

const isCurrent = ({ leaf, authority }: Issued, { secret, nowMs }: IssueTask): boolean =>
  authority.serialNumber === authoritySerial(secret) &&
  leaf.validFromDate.getTime() <= nowMs &&
  leaf.validToDate.getTime() > nowMs + RENEWED_BEFORE_MS;

/** Issues a certificate in a worker thread, because it would block the manager's main thread for too long. */
function issue(program: URL, task: IssueTask): Promise<string> {
  const thread = new Worker(program, { name: 'issuer', execArgv: [], workerData: task });
  return new Promise((resolve, reject) => {
    thread.once('message', resolve);
    thread.once('error', reject);
    thread.once('exit', () => reject(new Error('the certificate issuer thread exited')));
  });
}

async function currentIssued({ directory, issuerProgram }: CertificateOptions, task: IssueTask): Promise<Issued> {
  const path = join(directory, 'issued.pem');
  const stored = parseIssued((await readStoredFile(path)) ?? '');
  if (stored !== null && isCurrent(stored, task)) return stored;
  const text = await issue(issuerProgram, task);
  const issued = parseIssued(text);
  assert(issued !== null, 'a newly issued certificate must be parsable');
  await writeStoredFile(path, text);
  return issued;
}

function expiryProblems({ certificatePem }: KeyAndChain, nowMs: number): NyxError[] {
  const { validFromDate: from, validToDate: to } = new X509Certificate(certificatePem);
  const leftMs = to.getTime() - nowMs;
  // ACME clients renew when a third of the validity is left. A short-lived certificate must not warn before that.
  if (leftMs > Math.min(WARNED_BEFORE_MS, (to.getTime() - from.getTime()) / 4)) return [];
  const message =
    leftMs > 0
      ? t`The site certificate of this node expires at ${to.toISOString()}.`
      : t`The site certificate of this node expired at ${to.toISOString()}.`;
  return [new NyxError('NYX_API_CERTIFICATE_EXPIRING', message)];
}

/** The certificates of this node. Calls run one after another, so a `load` sees every earlier `setSite`. */
export class NodeCertificates {
  readonly #options: CertificateOptions;
  #site: KeyAndChain | null = null;
  #warnings: readonly Warning[] = [];
  #queue: Promise<unknown> = Promise.resolve();

  constructor(options: CertificateOptions) {
    this.#options = options;
  }

  /** The problems of the site certificate at the last `load`. */
  get warnings(): readonly Warning[] {
    return this.#warnings;
  }

  /**
   * Returns the certificates to present now, and issues one if necessary. An unusable site certificate causes a warning
   * and leaves the previous certificate in use. Rejects if the issued certificate cannot be read or stored.
   */
  load(): Promise<ServerCertificate> {
    return this.#enqueue(async () => {
      const { names, ...secret } = await this.#options.certificateSource();
      const nowMs = this.#options.wallClock.epochMs();
      const { keyPem, leaf, authority } = await currentIssued(this.#options, { secret, nowMs });
      await this.#loadSite(nowMs);
      // Browsers do not get the CA certificate. They have no use for it, and a browser that disagrees with its name
      // constraints would show an error that the user cannot override.
      const presented = this.#site ?? { keyPem, certificatePem: `${leaf}` };
      const { fingerprint256, validToDate } = new X509Certificate(presented.certificatePem);
      return {
        tls: { cluster: { keyPem, certificatePem: `${leaf}${authority}` }, default: presented },
        view: {
          fingerprint: authority.fingerprint256,
          authority: `${authority}`,
          expires: validToDate.toISOString(),
          node: { issuer: this.#site === null ? 'cluster' : 'site', fingerprint: fingerprint256 },
          names: [...names],
        },
      };
    });
  }

  /** Installs or removes the site certificate for the next `load`. See `storeSiteCertificate` for the errors. */
  setSite(site: KeyAndChain | null): Promise<boolean> {
    const { directory, wallClock } = this.#options;
    return this.#enqueue(() => storeSiteCertificate(directory, site, wallClock.epochMs()));
  }

  async #loadSite(nowMs: number): Promise<void> {
    const { directory } = this.#options;
    const problems: NyxError[] = [];
    try {
      this.#site = await readSiteCertificate(directory);
    } catch (error) {
      const message = t`The site certificate in ${directory} cannot be used. ${(error as Error).message}`;
      problems.push(new NyxError('NYX_API_CERTIFICATE_INVALID', message));
    }
    if (this.#site !== null) problems.push(...expiryProblems(this.#site, nowMs));
    this.#warnings = problems.map(({ code, message, remedy }) => ({ code, message, remedy }));
  }

  #enqueue<Result>(run: () => Promise<Result>): Promise<Result> {
    const result = this.#queue.then(run);
    this.#queue = result.catch(() => {});
    return result;
  }
}
