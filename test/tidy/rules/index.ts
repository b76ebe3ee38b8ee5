/** The list of repository rules. Each rule is implemented in its own file. */
import type { RepositoryFile } from '../source-file.ts';
import type { Violation } from '../violation.ts';
import { blockingIo } from './blocking-io.ts';
import { coreRule } from './core-rule.ts';
import { fileCreation } from './file-creation.ts';
import { fileNames } from './file-names.ts';
import { importCycles } from './import-cycles.ts';
import { importTable } from './import-table.ts';
import { layers } from './layers.ts';
import { lazyEvents } from './lazy-events.ts';
import { leftovers } from './leftovers.ts';
import { messageCatalog } from './message-catalog.ts';
import { nameLists } from './name-lists.ts';
import { outsidePaths } from './outside-paths.ts';
import { redirections } from './redirections.ts';
import { retiredTerms } from './retired-terms.ts';
import { sizes } from './sizes.ts';
import { strayFiles } from './stray-files.ts';
import { testNames } from './test-names.ts';
import { testsWithoutTime } from './tests-without-time.ts';
import { textDecoding } from './text-decoding.ts';
import { untranslated } from './untranslated.ts';

/** A rule that returns the violations in one file. */
export type Rule = (file: RepositoryFile) => readonly Violation[];

export const RULES: Readonly<Record<string, Rule>> = {
  'import-table': importTable,
  layers,
  'lazy-events': lazyEvents,
  'core-rule': coreRule,
  'blocking-io': blockingIo,
  'file-creation': fileCreation,
  'text-decoding': textDecoding,
  'message-catalog': messageCatalog,
  untranslated,
  'name-lists': nameLists,
  sizes,
  'retired-terms': retiredTerms,
  'file-names': fileNames,
  'stray-files': strayFiles,
  'outside-paths': outsidePaths,
  'test-names': testNames,
  'tests-without-time': testsWithoutTime,
  redirections,
  leftovers,
};

/** A rule that needs to see all files at once. */
export type CommonRule = (files: readonly RepositoryFile[]) => readonly Violation[];

export const COMMON_RULES: Readonly<Record<string, CommonRule>> = {
  'import-cycles': importCycles,
};
