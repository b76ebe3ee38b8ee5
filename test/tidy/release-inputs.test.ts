/** Tests which publishers, runtimes and libraries a release refuses. `pnpm e2e release` tests the releases that it accepts. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { takeCondaRuntime } from '../../deploy/build/conda-runtime.ts';
import { prepareRuntimes } from '../../deploy/build/prepare-runtimes.ts';
import { publishedUrl } from '../../deploy/build/publisher.ts';

describe('the publisher', () => {
  const COMPLETE = 'URL: https://example.org/nyx/\nMaintainer: A B <a@example.org>\nSecurity-Contact: s@example.org\n';

  it('gives the URL without its final slash', () => {
    expect(publishedUrl(`# URL: a comment\n${COMPLETE}`)).toBe('https://example.org/nyx');
  });

  it.each([
    ['URL', ' https://example.org/nyx/', ''],
    ['URL', 'https://', 'https://user:password@'],
    ['URL', 'Maintainer', 'URL: https://example.net\nMaintainer'],
    ['URL', 'example.org/nyx/', '/'],
    ['URL', '/nyx/', '/nyx?page=1'],
    ['Maintainer', 'a@example.org', 'root@localhost'],
    ['Security-Contact', ' s@example.org', ''],
  ])('is refused for its %s if %j becomes %j', (field, valid, invalid) => {
    expect(() => publishedUrl(COMPLETE.replace(valid, invalid))).toThrow(new RegExp(`commit:\n  ${field}: .*$`));
  });
});

describe('a bundled library', () => {
  /** Returns the licenses of a package that has this library. `prepare` runs in the library's directory. */
  function licensesWith(name: string, prepare: string): string {
    const cwd = mkdtempSync(join(tmpdir(), 'nyx-licenses-'));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    const script = `mkdir node && echo '{}' >node/runtime.json && echo text >node/LICENSE
      echo '{ "inputs": {} }' >bundle.json
      echo '{ "name": "${name}", "version": "1.0.0", "license": "MIT" }' >package.json
      ${prepare}
      "$0" "$1" node bundle.json .`;
    const program = join(import.meta.dirname, '../../deploy/build/licenses.ts');
    return execFileSync('sh', ['-euc', script, process.execPath, program], { cwd, encoding: 'utf8', stdio: 'pipe' });
  }

  it.each([
    ['no license file', ''],
    ['an empty license file', 'echo >LICENSE'],
    ['an empty license file of included code', 'echo text >LICENSE && mkdir -p vendor/a && echo >vendor/a/LICENSE'],
  ])('with %s fails the build', (_, prepare) => {
    expect(() => licensesWith('library', prepare)).toThrow('library 1.0.0 has no license text');
  });

  it('has the licenses of the code that it includes, but not of its dependencies', () => {
    const licenses = licensesWith(
      'library',
      `mkdir -p vendor/a node_modules/b
      echo own >LICENSE && echo included >vendor/a/LICENSE.md && echo dependency >node_modules/b/LICENSE`,
    );
    expect(licenses).toMatch(/\nown\n.*\nvendor\/a in library\n\nincluded\n/su);
    expect(licenses).not.toContain('dependency');
  });

  it('without a license file gets the text from deploy/licenses, also on another architecture', () => {
    expect(licensesWith('@koromix/koffi-linux-arm64', '')).toContain('Permission is hereby granted');
  });
});

describe('a runtime', () => {
  const tarball = (version: string): string => `top=node-v${version}-linux-x64
    mkdir -p $top/bin && touch $top/bin/node $top/LICENSE && tar -czf $top.tar.gz $top
    sha256sum $top.tar.gz >SHASUMS256.txt`;
  const { node } = process.versions;
  const NAME = `node-v${node}-linux-x64.tar.gz`;
  /** An environment whose `bin/node` is a small program that needs only glibc. */
  const conda = (record: object): string => `mkdir bin conda-meta && cp /bin/true bin/node
    echo '${JSON.stringify({
      ...{
        name: 'nodejs',
        version: node,
        channel: 'conda-forge',
        depends: [],
        license: 'MIT',
        extracted_package_dir: '/',
      },
      ...{ paths_data: { paths: [{ _path: 'bin/node', sha256: 'SUM' }] }, ...record },
    })}' | sed "s/SUM/$(sha256sum bin/node | cut -c -64)/" >conda-meta/nodejs.json`;

  function directoryAfter(script: string): string {
    const cwd = mkdtempSync(join(tmpdir(), 'nyx-runtime-'));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    execFileSync('sh', ['-euc', script], { cwd });
    return cwd;
  }

  it.each([
    ['from npm', 'mkdir bin && touch bin/node package.json', ['.'], 'A copy from npm is not accepted'],
    ['without checksums', `${tarball(node)}; rm SHASUMS256.txt`, [NAME], 'SHASUMS256.txt is missing'],
    ['with another checksum', `${tarball(node)}; echo >>${NAME}`, [NAME], 'does not have the checksum'],
    ['of another major version', tarball('24.0.0'), ['node-v24.0.0-linux-x64.tar.gz'], 'has Node.js 24.0.0'],
    ['that is too old', tarball('26.9.0'), ['node-v26.9.0-linux-x64.tar.gz'], 'at least 26.10.0'],
    ['for the same architecture', tarball(node), [NAME, NAME], 'second runtime for amd64'],
    ['that is not a program for its architecture', tarball(node), [NAME], 'not a program for that architecture'],
    ['from another channel', conda({ channel: 'not-conda-forge' }), ['.'], 'not from a package of conda-forge'],
    ['that was modified', `${conda({})}; echo >>bin/node`, ['.'], 'has changed'],
    ['for a newer glibc', conda({ depends: ['__glibc >=2.34,<3'] }), ['.'], 'needs glibc 2.34'],
    ['without a license text', conda({}), ['.'], `nodejs ${node} has no license text`],
  ])('%s is refused', (_, script, sources, message) => {
    const cwd = directoryAfter(script);
    const paths = sources.map((source) => join(cwd, source));
    expect(() => prepareRuntimes(join(cwd, 'prepared'), paths)).toThrow(message);
  });

  it.each([
    ['SQLite, whose package has none', { name: 'libsqlite' }, 'May you do good'],
    ["GCC's libraries, whose packages omit the GPL", { license: 'GPL-3.0-only WITH GCC-exception-3.1' }, 'GNU GENERAL'],
  ])('from conda-forge has the license text of %s', (_, record, text) => {
    const cwd = directoryAfter(conda({ subdir: 'linux-64', ...record }));
    takeCondaRuntime(cwd, join(cwd, 'prepared'));
    expect(readFileSync(join(cwd, 'prepared/LICENSE'), 'utf8')).toContain(text);
  });
});
