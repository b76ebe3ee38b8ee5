/** Apache's test opens neither certificates nor keys, and Apache ends if a pair does not match, also at a reload. */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { resolve } from 'node:path';
import { t } from '@nyx/foundation';
import { readSmallFile } from './check-files.ts';
import { CheckFailure, type Inspection } from './inspection.ts';

/** Makes `-t` list the configuration files and the certificates. It then no longer requires that those exist. */
export const APACHE_LISTS = ['-D', 'DUMP_INCLUDES', '-D', 'DUMP_CERTS'];

function isPair(certificate: string, key: string): boolean {
  try {
    return new X509Certificate(certificate).checkPrivateKey(createPrivateKey(key));
  } catch {
    return false;
  }
}

/** Returns `null` if only Apache can read the file, with a password, a token or a variable, or if it is elsewhere. */
async function readPem(host: Inspection, root: string, name: string): Promise<string | null> {
  if (/[$:\\]/.test(name) || (await host.isElsewhere(resolve(root, name)))) return null;
  const text = (await readSmallFile(resolve(root, name)))?.text ?? null;
  return text?.includes('ENCRYPTED') ? null : text;
}

const valuesOf = (section: string, directive: string): string[] =>
  [...section.matchAll(new RegExp(`^\\s*${directive}\\s+["']?(.*?)["']?\\s*$`, 'gim'))].map(([, value = '']) => value);

/** Requires that each certificate in use matches one of the keys that its section of the configuration names. */
export async function requireApacheKeys(host: Inspection, root: string, lists: string): Promise<void> {
  const [, listed] = /^Server certificates:\n((?: .*\n)+)/m.exec(lists) ?? [];
  if (listed === undefined) return;
  const used = listed
    .trim()
    .split(/\n +/)
    .map((name) => resolve(root, name));
  const files = [...lists.matchAll(/^ +\((?:\*|\d+)\) (.*)$/gm)].map(([, file = '']) => file);
  const { stdout } = await host.run('grep', '-hsiE', '^\\s*(SSLCertificate|</?VirtualHost)', '--', ...files);
  for (const section of stdout.split(/^\s*<.*$/m)) {
    const keys = await Array.fromAsync(valuesOf(section, 'SSLCertificateKeyFile'), (name) => readPem(host, root, name));
    for (const name of keys.length === 0 ? [] : valuesOf(section, 'SSLCertificateFile')) {
      const path = resolve(root, name);
      const text = used.includes(path) ? await readPem(host, root, name) : null;
      if (text !== null && ![text, ...keys].some((key) => key === null || isPair(text, key)))
        throw new CheckFailure(t`no key in Apache's configuration matches the certificate ${path}`);
    }
  }
}
