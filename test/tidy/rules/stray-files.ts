/**
 * Rejects files that were probably added by accident: temporary files, empty files, and files outside the known
 * locations.
 */
import type { RepositoryFile } from '../source-file.ts';
import type { Violation } from '../violation.ts';

const TOP: readonly RegExp[] = [
  /^(README|README\.ja|CHANGELOG|CONTRIBUTING|SECURITY)\.md$/,
  /^LICENSE$/,
  /^package\.json$/,
  /^pnpm-(lock|workspace)\.yaml$/,
  /^tsconfig(\.base)?\.json$/,
  /^(biome|knip)\.jsonc$/,
  /^vitest\.config\.ts$/,
  /^\.(dockerignore|gitignore|gitattributes|editorconfig|npmrc)$/,
  /^\.ci\/[^/]+$/,
  /^\.github\//,
];

const PLACES: readonly RegExp[] = [
  ...TOP,
  /^docs\/.+\.(md|json|svg|txt|png|webp)$/,
  /^deploy\/.+$/,
  /^packages\/[^/]+\/(package|tsconfig)\.json$/,
  /^packages\/[^/]+\/README\.md$/,
  /^packages\/[^/]+\/[^/]+\.json$/,
  /^packages\/[^/]+\/(vite|vitest)\.config\.ts$/,
  /^packages\/[^/]+\/index\.html$/,
  /^packages\/[^/]+\/proto\/[^/]+\.proto$/,
  /^packages\/[^/]+\/src\/generated\/.+\.(js|d\.ts|json|ts)$/,
  /^packages\/foundation\/src\/language\/[a-z]{2}\.json$/,
  /^packages\/[^/]+\/src\/.+\.(ts|tsx|css|svg)$/,
  /^packages\/[^/]+\/(tools|bench|examples)\/.+\.(ts|c)$/,
  /^packages\/[^/]+\/test\/.+$/,
  // Scripts that are installed without a build step, in a language that every host can run.
  /^packages\/(agents|cli|daemon)\/programs\/(ocf\/)?[a-z-]+$/,
  // Mutation tests: deliberate bugs that the tests must detect.
  /^packages\/[^/]+\/mutants\/[^/]+\.yaml$/,
  /^(test|tools)\/.+$/,
];

const LEFT_BEHIND = /(~|\.(orig|rej|bak|swp|tmp|log|pid|tgz|tsbuildinfo))$/;

export function strayFiles({ path, text }: RepositoryFile): readonly Violation[] {
  const report = (message: string, remedy: string): readonly Violation[] => [
    { path, line: 1, rule: 'stray-files', message, remedy },
  ];
  if (LEFT_BEHIND.test(path)) return report('this is a temporary or backup file', 'Remove it.');
  if (!PLACES.some((place) => place.test(path))) {
    return report('this type of file is not allowed in this directory', 'Move it to its package, or remove it.');
  }
  const mayBeEmpty = path.includes('/golden/');
  return text.trim() === '' && !mayBeEmpty ? report('the file is empty', 'Remove it.') : [];
}
