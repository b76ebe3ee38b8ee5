/** Tests the .rpm that is converted from the Debian package. */
import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { findProgram } from '../../../tools/lab/packages.ts';
import { BUILD_DEADLINE_MS, currentPackage, skipReasonForPackage } from '../support/nyx-package.ts';

const reason = skipReasonForPackage() ?? (findProgram('rpmbuild') === null ? 'rpm is not installed' : null);
if (reason !== null) process.stderr.write(`the test of the .rpm is skipped: ${reason}\n`);

const linesOf = (script: string, ...words: readonly string[]): readonly string[] =>
  execFileSync('sh', ['-euc', script, ...words], { encoding: 'utf8', maxBuffer: 1 << 24 })
    .split('\n')
    .filter(Boolean);

describe.skipIf(reason !== null)('the .rpm', () => {
  it(
    'has the files of the Debian package, and scriptlets with valid shell syntax',
    () => {
      const debian = currentPackage();
      const directory = join(debian, '..');
      execFileSync(join(import.meta.dirname, '../../../deploy/package-rpm'), [debian], { stdio: 'pipe' });
      const built =
        readdirSync(directory).find((file) => file.startsWith('nyx-cluster-') && file.endsWith('.rpm')) ?? '';
      const debianOnly = ['./usr/share/lintian/', './etc/apt/', './usr/lib/nyx/check-upgrade'];
      const files = linesOf(`dpkg-deb --fsys-tarfile "$0" | tar --list | grep -v '/$'`, debian)
        .filter((file) => !debianOnly.some((start) => file.startsWith(start)))
        .map((file) => file.slice(1).replace(/^\/lib\//, '/usr/lib/'));
      const query = `rpm --query --package --queryformat '[%{FILEMODES:perms} %{FILENAMES}\\n]' "$0"`;
      const own = linesOf(query, join(directory, built)).filter((line) => !line.startsWith('d'));
      expect(own.map((line) => line.slice(line.indexOf(' ') + 1)).toSorted()).toEqual(files.toSorted());
      const version = linesOf('dpkg-deb --field "$0" Version', debian);
      const label = linesOf(
        `rpm --query --package --queryformat '%{EVR}\\n%{DESCRIPTION}' "$0"`,
        join(directory, built),
      );
      expect(label[0]).toBe(`${version}-1`);
      expect(label.join(' ')).toContain('never been run');
      for (const part of ['PREIN', 'POSTIN', 'PREUN'])
        linesOf(`rpm --query --package --queryformat '%{${part}}' "$0" | sh -n`, join(directory, built));
    },
    BUILD_DEADLINE_MS,
  );
});
