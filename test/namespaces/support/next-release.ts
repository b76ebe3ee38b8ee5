/** Builds the Debian package of a next release: this source tree with one more feature level, which only tests use. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BUILD_DEADLINE_MS } from './nyx-package.ts';

const REPOSITORY = join(import.meta.dirname, '..', '..', '..');
const LEVEL_FILE = 'packages/crm/src/replicated/apply/feature-level.ts';

/** A top-level Boolean configuration key that only the next release can read. */
export const NEXT_KEY = 'test-only';

const VERSION = '999.0.0';
const level = Number(/FEATURE_LEVEL = (\d+)/.exec(readFileSync(join(REPOSITORY, LEVEL_FILE), 'utf8'))?.[1]) + 1;

/** The edits of a developer who adds a configuration key after a release. */
const EDITS: readonly (readonly [path: string, pattern: RegExp, replacement: string])[] = [
  ['package.json', /"version": ".*"/, `"version": "${VERSION}"`],
  ['CHANGELOG.md', /^## /m, `## ${VERSION} (unreleased)\n\n## `],
  [LEVEL_FILE, /FEATURE_LEVEL = \d+/, `FEATURE_LEVEL = ${level}`],
  ['deploy/debian/nyx-cluster.preinst', /^level=\d+$/m, `level=${level}`],
  [
    'packages/config/src/schema/document-schema.ts',
    /const sections = \{/,
    `$& '${NEXT_KEY}': Type.Optional(Type.Boolean({ nyx: { since: ${level} } })),`,
  ],
];

const COPY = `git -C "$0" ls-files -z --cached --others --exclude-standard |
  tar --create --directory="$0" --null --ignore-failed-read --files-from=- | tar --extract`;
const BUILD = `npx -y pnpm@12 install --frozen-lockfile --prefer-offline
deploy/package --quick
install -m 644 .cache/dist/nyx-cluster_*.deb "$0"`;

/** Writes the uncompressed package to `destination`. Throws if an edit no longer fits the source. */
export function buildNextRelease(destination: string): void {
  const source = mkdtempSync(join(tmpdir(), 'nyx-next-release-'));
  const run = (script: string, argument: string) =>
    execFileSync('sh', ['-euc', script, argument], { cwd: source, stdio: 'pipe', timeout: BUILD_DEADLINE_MS });
  try {
    run(COPY, REPOSITORY);
    for (const [path, pattern, replacement] of EDITS) {
      const text = readFileSync(join(source, path), 'utf8');
      if (!pattern.test(text)) throw new Error(`${path} does not contain ${pattern}`);
      writeFileSync(join(source, path), text.replace(pattern, replacement));
    }
    run(BUILD, destination);
  } finally {
    rmSync(source, { recursive: true, force: true });
  }
}
