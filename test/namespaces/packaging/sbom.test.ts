/** Compares the bill of materials in the Debian package with the package's other files. */
import { execFileSync } from 'node:child_process';
import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { BUILD_DEADLINE_MS, currentPackage, skipReasonForPackage } from '../support/nyx-package.ts';

const reason = skipReasonForPackage();
if (reason !== null) process.stderr.write(`the test of the bill of materials is skipped: ${reason}\n`);

describe.skipIf(reason !== null)('the bill of materials', () => {
  let root: string;
  let components: readonly { name: string; version: string; purl: string; cpe?: string }[];
  const textsOf = (pattern: string): string[] =>
    globSync(join(root, pattern)).map((path) => readFileSync(path, 'utf8'));

  beforeAll(() => {
    root = mkdtempSync(join(tmpdir(), 'nyx-sbom-'));
    execFileSync('dpkg-deb', ['--extract', currentPackage(), root]);
    components = JSON.parse(readFileSync(join(root, 'usr/share/doc/nyx-cluster/sbom.cdx.json'), 'utf8')).components;
    return () => rmSync(root, { recursive: true });
  }, BUILD_DEADLINE_MS);

  it('identifies the packaged Node.js and its libraries for scanners', () => {
    const words = ['--print', 'JSON.stringify(process.versions)'];
    const versions = JSON.parse(execFileSync(join(root, 'usr/lib/nyx/bin/node'), words, { encoding: 'utf8' }));
    for (const name of ['node', 'openssl', 'nghttp2', 'v8', 'llhttp', 'zlib', 'undici']) {
      const cpe = expect.stringContaining(`:${versions[name].split('-')[0]}:`);
      expect(components).toContainEqual(expect.objectContaining({ name, version: versions[name], cpe }));
    }
  });

  it('says that the Node.js of a development build is from npm', () => {
    expect(components.find(({ name }) => name === 'node')).toMatchObject({
      supplier: { name: expect.stringContaining('third party') },
      externalReferences: [{ url: expect.stringMatching(/^pkg:npm\/node-linux-/) }],
    });
  });

  it('lists every npm package of the programs, the native modules and the console, and no build tool', () => {
    // The bundlers write the path of each source file into the bundle as a comment.
    const bundled = textsOf('usr/lib/nyx/lib/*.{js,cjs}')
      .flatMap((text) => [...text.matchAll(/^\/\/ \S*\.pnpm\/(@?[^@]+@[^_/]+)/gm)])
      .map(([, id = '']) => id.replace('+', '/'));
    const native = textsOf('usr/lib/nyx/node_modules/{*,@*/*}/package.json')
      .map((text) => JSON.parse(text))
      .map(({ name, version }) => `${name}@${version}`);
    const manifest = readFileSync(join(import.meta.dirname, '../../../packages/console/package.json'), 'utf8');
    const ofConsole = Object.entries(JSON.parse(manifest).dependencies)
      .map((entry) => entry.join('@'))
      .filter((id) => !id.startsWith('@nyx/'));
    const listed = components.map(({ purl }) => decodeURIComponent(purl).replace('pkg:npm/', ''));
    for (const expected of [bundled, native, ofConsole]) {
      expect(expected).not.toEqual([]);
      expect(expected.filter((id) => !listed.includes(id))).toEqual([]);
    }
    expect(listed.filter((id) => /^(esbuild|rolldown|typescript|vitest)@/.test(id))).toEqual([]);
  });
});
