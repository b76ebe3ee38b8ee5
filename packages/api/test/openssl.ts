/** Creates and verifies certificates with the `openssl` program, independently of the library that Nyx uses. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { KeyAndChain } from '../src/http/schemas.ts';

export interface Request {
  readonly subject?: string;
  /** The default is a self-signed certificate. */
  readonly issuer?: KeyAndChain;
  readonly extensions?: readonly string[];
  readonly key?: string;
  readonly days?: number;
}

function openssl(directory: string, words: readonly string[]): { isOk: boolean; output: string } {
  const { status, stdout, stderr, error } = spawnSync('openssl', words, { cwd: directory, encoding: 'utf8' });
  if (error) throw error;
  return { isOk: status === 0, output: stdout + stderr };
}

/** Returns a new key, and its certificate followed by the issuer's chain. `directory` holds the temporary files. */
export function createCertificate(directory: string, request: Request): KeyAndChain {
  const { subject = '/CN=alpha.example.com', issuer, days = 90 } = request;
  const { extensions = ['basicConstraints=CA:FALSE'], key = 'ec -pkeyopt ec_paramgen_curve:P-256' } = request;
  if (issuer) writeFileSync(join(directory, 'issuer.pem'), issuer.certificatePem + issuer.keyPem);
  const { isOk, output } = openssl(directory, [
    ...`req -x509 -config /dev/null -nodes -keyout new.key -out new.pem -days ${days} -newkey ${key}`.split(' '),
    ...['-subj', subject, ...extensions.flatMap((extension) => ['-addext', extension])],
    ...(issuer ? ['-CA', 'issuer.pem'] : []),
  ]);
  if (!isOk) throw new Error(output);
  const read = (name: string): string => readFileSync(join(directory, name), 'utf8');
  return { keyPem: read('new.key'), certificatePem: read('new.pem') + (issuer?.certificatePem ?? '') };
}

/** Returns `accepted`, or the reason for which `openssl verify` rejects the chain under the CA. */
export function verdictOn(directory: string, chainPem: string, authorityPem: string, purpose = 'any'): string {
  writeFileSync(join(directory, 'chain.pem'), chainPem);
  writeFileSync(join(directory, 'ca.pem'), authorityPem);
  const line = `verify -CAfile ca.pem -purpose ${purpose} -untrusted chain.pem chain.pem`;
  const { isOk, output } = openssl(directory, line.split(' '));
  return isOk ? 'accepted' : output;
}
