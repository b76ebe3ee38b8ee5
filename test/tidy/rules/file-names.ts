/** Requires kebab-case file and directory names, so that readers never have to guess the capitalization. */
import type { RepositoryFile } from '../source-file.ts';
import type { Violation } from '../violation.ts';

const KEBAB = /^\.?[a-z0-9]+(-[a-z0-9]+)*(\.[a-z0-9]+(-[a-z0-9]+)*)*$/;

/** Conventional names that readers and tools expect in exactly this spelling. */
const CUSTOMARY: ReadonlySet<string> = new Set([
  'README.md',
  'README.ja.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'SECURITY.md',
  'LICENSE',
  'Dockerfile',
  'NOTICE',
  'ISSUE_TEMPLATE',
  'argument_specs.yml',
]);

export function fileNames({ path }: RepositoryFile): readonly Violation[] {
  if (isForeignName(path)) return [];
  const wrong = path.split('/').filter((part) => !KEBAB.test(part) && !CUSTOMARY.has(part));
  return wrong.map((part) => ({
    path,
    line: 1,
    rule: 'file-names',
    message: `the name ${part} is not in kebab-case`,
    remedy: 'Use lowercase letters and hyphens.',
  }));
}

/**
 * True for exempt paths: golden files may be named after their content, and an agent's file name is the name used in
 * configurations.
 */
const isForeignName = (path: string): boolean => /\/(golden|agents|resource\.d)\//.test(path);
