/**
 * The certificate that a node shows over TLS: one that people have put there, else one from the authority of the cluster.
 *
 * The latter is renewed by itself, a month before its end and where the node has got another name or address. Clients pin the
 * authority, which stays the same meanwhile.
 */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFile, rm, stat } from 'node:fs/promises';
import { isIP } from 'node:net';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { assert, NyxError, type WallClock } from '@nyx/foundation';
import { type AuthoritySecret, authoritySerial } from './authority-secret.ts';
import type { IssuedCertificate, IssueTask } from './issue-certificate.ts';
import { isMissing, writeStoredFile } from './stored-file.ts';

const DAY_MS = 86_400_000;
const RENEWED_BEFORE_MS = 30 * DAY_MS;

/** What the TLS listener needs of it. */
export interface ShownCertificate {
  readonly keyPem: string;
  /** With the certificates of those who vouch for it behind it. */
  readonly certificatePem: string;
}

export interface ServerCertificate extends ShownCertificate {
  /** By which clients know this node: SHA-256 of the authority's certificate, or of its own one. In upper-case hexadecimal with colons. */
  readonly fingerprint: string;
  /** When it ends, as ISO 8601. */
  readonly expires: string;
  /** The certificate of the cluster's authority; null where people have put a certificate there. */
  readonly authorityPem: string | null;
}

/** What a node's certificate follows from. */
export interface CertificateSource extends AuthoritySecret {
  /** Host names and addresses by which this node can be reached, its own name first. */
  readonly names: readonly string[];
}

const readIfThere = async (path: string): Promise<string | null> => {
  try {
    return await readFile(path, 'utf8');
  } catch (cause) {
    if (isMissing(cause)) return null;
    throw new NyxError('NYX_API_STORED_FILE_INVALID', `${path} cannot be read: ${(cause as Error).message}.`, {
      cause,
    });
  }
};

async function refuseExposedKey(path: string): Promise<void> {
  const { mode } = await stat(path);
  if ((mode & 0o077) === 0) return;
  const octal = (mode & 0o777).toString(8);
  throw new NyxError('NYX_API_STORED_FILE_INVALID', `${path} can be read by others: its mode is ${octal}.`, {
    remedy: `Take the permission away: chmod 0600 ${path}`,
    data: { path },
  });
}

const endOf = ({ validTo }: X509Certificate): string => new Date(validTo).toISOString();

/** Earlier versions made certificates that nobody vouches for, for twenty years and these names alone. */
const isOfEarlierVersion = (certificate: X509Certificate): boolean =>
  certificate.checkIssued(certificate) &&
  /^DNS:[^,]+, DNS:localhost, IP Address:127\.0\.0\.1$/.test(certificate.subjectAltName ?? '') &&
  Date.parse(certificate.validTo) - Date.parse(certificate.validFrom) > 7300 * DAY_MS;

/** What people have put there. One of an earlier version stays as long as somebody may have pinned it. */
async function ownCertificate(directory: string, isPinned: boolean): Promise<ServerCertificate | null> {
  const keyPath = join(directory, 'key.pem');
  const certificatePath = join(directory, 'certificate.pem');
  const [keyPem, certificatePem] = await Promise.all([readIfThere(keyPath), readIfThere(certificatePath)]);
  if (certificatePem === null) return null;
  if (keyPem === null) {
    throw new NyxError('NYX_API_STORED_FILE_INVALID', `${certificatePath} is there and its key ${keyPath} is not.`);
  }
  await refuseExposedKey(keyPath);
  try {
    const certificate = new X509Certificate(certificatePem);
    if (!certificate.checkPrivateKey(createPrivateKey(keyPem))) throw new Error('they do not belong together');
    if (!isPinned && isOfEarlierVersion(certificate)) {
      for (const path of [certificatePath, keyPath]) await rm(path, { force: true });
      return null;
    }
    const { fingerprint256: fingerprint } = certificate;
    return { keyPem, certificatePem, fingerprint, expires: endOf(certificate), authorityPem: null };
  } catch (cause) {
    const because = (cause as Error).message;
    const detail = `${keyPath} and ${certificatePath} cannot be used: ${because}.`;
    throw new NyxError('NYX_API_STORED_FILE_INVALID', detail, { cause });
  }
}

const PEM_BLOCK = /-----BEGIN [^-]+-----[^-]+-----END [^-]+-----\n/g;

/** What the file with an issued certificate holds: its key, itself and the authority's. `null` for anything else. */
function parseIssued(text: string): { certificate: X509Certificate; shown: ServerCertificate } | null {
  const [keyPem, certificatePem, authorityPem] = text.match(PEM_BLOCK) ?? [];
  if (keyPem === undefined || certificatePem === undefined || authorityPem === undefined) return null;
  try {
    const certificate = new X509Certificate(certificatePem);
    const { fingerprint256: fingerprint } = new X509Certificate(authorityPem);
    if (!certificate.checkPrivateKey(createPrivateKey(keyPem))) return null;
    const chain = certificatePem + authorityPem;
    return {
      certificate,
      shown: { keyPem, certificatePem: chain, fingerprint, expires: endOf(certificate), authorityPem },
    };
  } catch {
    return null;
  }
}

const isFor = (certificate: X509Certificate, name: string): boolean =>
  (isIP(name) === 0 ? certificate.checkHost(name, { wildcards: false }) : certificate.checkIP(name)) !== undefined;

/** Whether an issued certificate can go on being shown. */
function isGood(
  { certificate, shown }: NonNullable<ReturnType<typeof parseIssued>>,
  source: CertificateSource,
  nowMs: number,
): boolean {
  const { serialNumber } = new X509Certificate(shown.authorityPem ?? '');
  return (
    serialNumber === authoritySerial(source) &&
    Date.parse(certificate.validFrom) <= nowMs &&
    Date.parse(certificate.validTo) > nowMs + RENEWED_BEFORE_MS &&
    source.names.every((name) => isFor(certificate, name))
  );
}

/** Has a thread of its own issue a certificate: that takes longer than whoever decides may wait. */
function issue(program: URL, task: IssueTask): Promise<IssuedCertificate> {
  const thread = new Worker(program, { name: 'issuer', execArgv: [], workerData: task });
  return new Promise((resolve, reject) => {
    thread.once('message', resolve);
    thread.once('error', reject);
    thread.once('exit', () => reject(new Error('the thread that issues the certificate has ended')));
  });
}

/** Where certificates are kept, and what issues them. */
export interface CertificatePlace {
  readonly directory: string;
  /** The program of the thread that issues one; it calls `serveIssue`. */
  readonly issuerProgram: URL;
  readonly wallClock: WallClock;
}

/**
 * The certificate that the node has to show now. `isPinned`: whether clients may know it by its own fingerprint.
 * Throws `NYX_API_STORED_FILE_INVALID` where what people have put there cannot be used.
 */
export async function currentCertificate(
  { directory, issuerProgram, wallClock }: CertificatePlace,
  source: CertificateSource,
  isPinned: boolean,
): Promise<ServerCertificate> {
  const own = await ownCertificate(directory, isPinned);
  if (own !== null) return own;
  const path = join(directory, 'issued.pem');
  const nowMs = wallClock.epochMs();
  const issued = parseIssued((await readIfThere(path)) ?? '');
  if (issued !== null && isGood(issued, source, nowMs)) return issued.shown;
  const { cluster, clusterKey, names } = source;
  const task = { secret: { cluster, clusterKey }, names, nowMs };
  const { keyPem, certificatePem, authorityPem } = await issue(issuerProgram, task);
  const text = keyPem + certificatePem + authorityPem;
  const made = parseIssued(text);
  assert(made !== null, 'an issued certificate can be read');
  await writeStoredFile(path, text);
  return made.shown;
}
