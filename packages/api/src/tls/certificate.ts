/**
 * Decides which TLS certificates the node presents.
 *
 * All nodes have the same certificate from the cluster's CA, which changes only with the cluster key. A node may also have
 * a site certificate, for browsers.
 */
import { X509Certificate } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { SecretChange, Secrets } from '@nyx/contract';
import { NyxError, t, type WallClock } from '@nyx/foundation';
import type { CertificateView, KeyAndChain } from '../http/schemas.ts';
import type { AuthoritySecret, ClusterCertificate } from './cluster-certificate.ts';
import {
  readSharedCertificate,
  readSiteCertificate,
  shareSiteCertificate,
  storeSiteCertificate,
} from './site-certificate.ts';

const DAY_MS = 86_400_000;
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
  readonly certificateSource: () => Promise<CertificateSource>;
  readonly wallClock: WallClock;
  readonly secrets: Secrets;
}

let lastDerived: { readonly secret: AuthoritySecret; readonly certificate: ClusterCertificate } | null = null;

/** Signs only when the key has changed, because any viewer can ask for the certificate. */
async function currentCertificate(secret: AuthoritySecret): Promise<ClusterCertificate> {
  // The libraries take over 100 ms to load, which must not delay the manager's joining.
  const { clusterCertificate } = await import('./cluster-certificate.ts');
  if (lastDerived === null || !isDeepStrictEqual(secret, lastDerived.secret))
    lastDerived = { secret, certificate: clusterCertificate(secret) };
  return lastDerived.certificate;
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
  #problems: readonly NyxError[] = [];
  #queue: Promise<unknown> = Promise.resolve();

  constructor(options: CertificateOptions) {
    this.#options = options;
  }

  /** The problems of the site certificate at the last `load`. */
  get problems(): readonly NyxError[] {
    return this.#problems;
  }

  /**
   * Returns the certificates to present now. An unusable site certificate causes a warning and leaves the previous
   * certificate in use. Rejects if the cluster key cannot be read.
   */
  load(): Promise<ServerCertificate> {
    return this.#enqueue(async () => {
      const { names, ...secret } = await this.#options.certificateSource();
      const nowMs = this.#options.wallClock.epochMs();
      const { keyPem, leaf, authority } = await currentCertificate(secret);
      await this.#loadSite(nowMs);
      // Browsers do not get the CA certificate. They have no use for it, and a browser that disagrees with its name
      // constraints would show an error that the user cannot override.
      const presented = this.#site ?? { keyPem, certificatePem: `${leaf}` };
      const { fingerprint256, validFromDate, validToDate } = new X509Certificate(presented.certificatePem);
      return {
        tls: { cluster: { keyPem, certificatePem: `${leaf}${authority}` }, default: presented },
        view: {
          fingerprint: authority.fingerprint256,
          authority: `${authority}`,
          startsAt: validFromDate.toISOString(),
          expiresAt: validToDate.toISOString(),
          node: { issuer: this.#site === null ? 'cluster' : 'site', fingerprint: fingerprint256 },
          names: [...names],
        },
      };
    });
  }

  /**
   * Installs or removes a site certificate for the next `load`. A change for the cluster also removes this node's own
   * certificate, which would hide it. See `storeSiteCertificate` and `Secrets.set` for the errors.
   */
  setSite(site: KeyAndChain | null, scope: 'cluster' | 'node'): Promise<Omit<SecretChange, 'usedBy'>> {
    const { directory, wallClock, secrets } = this.#options;
    return this.#enqueue(async () => {
      const nowMs = wallClock.epochMs();
      if (scope === 'node') return { changed: await storeSiteCertificate(directory, site, nowMs), missingOn: [] };
      const { changed, missingOn } = await shareSiteCertificate(secrets, site, nowMs);
      return { changed: (await storeSiteCertificate(directory, null, nowMs)) || changed, missingOn };
    });
  }

  async #loadSite(nowMs: number): Promise<void> {
    const { directory, secrets } = this.#options;
    const problems: NyxError[] = [];
    try {
      const own = await readSiteCertificate(directory, (problem) => problems.push(problem));
      this.#site = own ?? (await readSharedCertificate(secrets));
    } catch (error) {
      const message = t`The site certificate of this node cannot be used. ${(error as Error).message}`;
      problems.push(new NyxError('NYX_API_CERTIFICATE_INVALID', message));
    }
    if (this.#site !== null) problems.push(...expiryProblems(this.#site, nowMs));
    this.#problems = problems;
  }

  #enqueue<Result>(run: () => Promise<Result>): Promise<Result> {
    const result = this.#queue.then(run);
    this.#queue = result.catch(() => {});
    return result;
  }
}
