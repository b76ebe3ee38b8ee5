/** Opens a connection to a store, and verifies its certificate before any request is written. */
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { connect as connectTcp, isIP, type Socket } from 'node:net';
import { connect as connectTls, createSecureContext, type SecureContext, TLSSocket } from 'node:tls';
import { NyxError, t } from '@nyx/foundation';
import { LastGood } from '@nyx/foundation/files';
import { trustSystemCas } from '@nyx/foundation/http';
import type { StoreLocation } from './store.ts';

/** By path. A node whose disk has failed must still reach the witness. */
const caFiles = new Map<string, LastGood<Buffer>>();

async function contextFor({ fingerprint, caFile }: StoreLocation): Promise<SecureContext> {
  if (fingerprint !== null) return createSecureContext({ ca: [] });
  if (caFile === null) {
    trustSystemCas();
    return createSecureContext();
  }
  const ca = caFiles.get(caFile) ?? new LastGood<Buffer>(() => readFile(caFile));
  caFiles.set(caFile, ca);
  try {
    return createSecureContext({ ca: await ca.get() });
  } catch (cause) {
    throw new NyxError('NYX_WITNESS_UNTRUSTED', t`the CA file ${caFile} of the witness is unreadable`, { cause });
  }
}

const digitsOf = (fingerprint: string): string => fingerprint.toLowerCase().replaceAll(/^sha256:|:/g, '');

/** The fingerprint in the error may be that of an impostor, so the advice never includes it. */
const reinstallationRemedy = (): string =>
  t`Check the fingerprint on the witness. If the witness was reinstalled, create a new token there, and then run on a node: [[nyxctl witness add URL --store-fingerprint FINGERPRINT]]`;

function verify(socket: TLSSocket, { fingerprint }: StoreLocation): void {
  const found = digitsOf(socket.getPeerCertificate().fingerprint256 ?? 'none');
  if (fingerprint === null ? socket.authorized : found === digitsOf(fingerprint)) return;
  const message =
    fingerprint === null
      ? t`the certificate of the witness is not trusted (${String(socket.authorizationError)})`
      : t`the certificate of the witness has the unexpected fingerprint ${found}`;
  throw new NyxError('NYX_WITNESS_UNTRUSTED', message, {
    data: { fingerprint: found },
    ...(fingerprint !== null && { remedy: reinstallationRemedy() }),
  });
}

/** Rejects with `NYX_WITNESS_UNTRUSTED` or the socket's error, at the latest after the location's timeout. */
export async function connectToStore(url: URL, location: StoreLocation): Promise<Socket> {
  const isSecure = url.protocol === 'https:';
  const address = { host: url.hostname.replaceAll(/[[\]]/g, ''), port: Number(url.port || (isSecure ? 443 : 80)) };
  const socket = isSecure
    ? connectTls({
        ...address,
        ...(isIP(address.host) === 0 && { servername: address.host }),
        secureContext: await contextFor(location),
        // Node.js cannot accept a certificate by its fingerprint, so `verify` decides.
        rejectUnauthorized: false,
      })
    : connectTcp(address);
  try {
    await once(socket, isSecure ? 'secureConnect' : 'connect', { signal: AbortSignal.timeout(location.timeoutMs) });
    if (socket instanceof TLSSocket) verify(socket, location);
    return socket.setNoDelay();
  } catch (error) {
    socket.destroy();
    throw error;
  }
}
