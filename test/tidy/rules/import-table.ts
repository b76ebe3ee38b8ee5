/** Enforces which packages may import which. `docs/architecture.md` gives the reasons. Tests may import anything. */
import { posix } from 'node:path';
import { isTest, type ModuleReference, moduleReferences, type RepositoryFile } from '../source-file.ts';
import type { Violation } from '../violation.ts';

/** The modules that each package may import from other packages. A trailing `*` matches any suffix. */
export const MAY_IMPORT: Readonly<Record<string, readonly string[]>> = {
  foundation: [],
  membership: ['@nyx/foundation*'],
  scheduler: ['@nyx/foundation'],
  agents: ['@nyx/foundation*'],
  witness: ['@nyx/foundation*'],
  contract: ['@nyx/foundation'],
  config: ['@nyx/foundation*', '@nyx/scheduler/rules'],
  crm: ['@nyx/foundation*', '@nyx/config*', '@nyx/contract*', '@nyx/scheduler*', '@nyx/membership/client'],
  import: ['@nyx/foundation', '@nyx/config', '@nyx/crm/planning', '@nyx/scheduler'],
  api: [
    '@nyx/foundation*',
    '@nyx/contract',
    '@nyx/contract/problems',
    '@nyx/contract/problem-kinds',
    '@nyx/contract/event-kinds',
  ],
  secrets: ['@nyx/foundation*', '@nyx/config', '@nyx/contract', '@nyx/membership/client', '@nyx/membership/survey'],
  doctor: [
    '@nyx/witness',
    '@nyx/foundation*',
    '@nyx/agents/contract',
    '@nyx/config',
    '@nyx/contract',
    '@nyx/membership/client',
    '@nyx/membership/key-file',
    '@nyx/membership/survey',
  ],
  report: [
    '@nyx/foundation*',
    '@nyx/api/client',
    '@nyx/contract',
    '@nyx/contract/event-kinds',
    '@nyx/config/redactor',
    '@nyx/crm/stored-cluster',
    '@nyx/membership/client',
    '@nyx/scheduler',
  ],
  console: [
    '@nyx/api/requests',
    '@nyx/foundation/commands',
    '@nyx/foundation/duration',
    '@nyx/foundation/printable',
    '@nyx/contract/link-replies',
    '@nyx/contract/problem-kinds',
  ],
  cli: [
    '@nyx/foundation*',
    '@nyx/api/audit-file',
    '@nyx/api/client',
    '@nyx/membership/client',
    // `nyxctl` imports these for commands that work without a cluster: generating a key, validating a file, planning
    // from a file.
    '@nyx/membership/key-file',
    '@nyx/config',
    '@nyx/contract',
    '@nyx/config/editing',
    '@nyx/import',
    '@nyx/config/joining',
    '@nyx/crm/planning',
    '@nyx/crm/stored-cluster',
    '@nyx/config/redactor',
    '@nyx/contract/problems',
    '@nyx/contract/problem-kinds',
    '@nyx/contract/event-kinds',
    '@nyx/contract/link-replies',
    '@nyx/contract/ring-reading',
    '@nyx/scheduler',
    // `nyxctl` imports these to inspect a host on which Nyx is not running.
    '@nyx/agents',
    '@nyx/doctor',
    '@nyx/doctor/this-host',
    '@nyx/secrets',
    '@nyx/report',
    // `nyxctl` imports this to describe agent exit codes.
    '@nyx/agents/contract',
  ],
  daemon: [
    '@nyx/foundation*',
    '@nyx/membership*',
    '@nyx/scheduler',
    '@nyx/agents',
    '@nyx/agents/units',
    '@nyx/config*',
    '@nyx/contract*',
    '@nyx/crm*',
    '@nyx/doctor*',
    '@nyx/secrets',
    '@nyx/report/collector',
    '@nyx/report/contract',
    '@nyx/api',
    '@nyx/api/listener',
    '@nyx/witness*',
  ],
  simulator: [
    '@nyx/foundation',
    '@nyx/membership/core/*',
    '@nyx/scheduler',
    '@nyx/config',
    '@nyx/contract',
    '@nyx/crm*',
  ],
};

/** Modules that a package may use in type-only imports, which run no code. */
const TYPES_TOO: Readonly<Record<string, readonly string[]>> = {
  // The cluster manager needs the types of agent requests and results, and the type of the membership settings, which
  // are part of the configuration.
  crm: ['@nyx/agents/contract', '@nyx/membership'],
  contract: ['@nyx/membership/client', '@nyx/scheduler'],
  config: ['@nyx/contract', '@nyx/membership', '@nyx/scheduler'],
  import: ['@nyx/contract'],
  simulator: ['@nyx/membership'],
  report: ['@nyx/membership'],
  // The web console imports only the types of API responses, so no API code is bundled into it.
  console: ['@nyx/contract', '@nyx/api/client'],
};

const HISTORY_CHECKER = /^packages\/simulator\/src\/history\//;
const INDEPENDENT = 'The history checker shares no code with the programs that it judges. Add the fact to its log.';

const matches = (specifier: string, patterns: readonly string[]): boolean =>
  patterns.some((pattern) =>
    pattern.endsWith('*') ? specifier.startsWith(pattern.slice(0, -1)) : specifier === pattern,
  );

export function importTable(file: RepositoryFile): readonly Violation[] {
  const { source } = file;
  const from = /^packages\/([^/]+)\//.exec(file.path)?.[1];
  if (!source || from === undefined || isTest(file.path)) return [];
  return moduleReferences(source).flatMap((reference) => {
    const problem = reference.specifier.startsWith('.')
      ? relativeProblem(file.path, from, reference)
      : packageProblem(file.path, from, reference);
    if (problem === null) return [];
    const line = source.lineAt(reference.offset);
    return [{ path: file.path, line, rule: 'import-table', ...problem }];
  });
}

function packageProblem(path: string, from: string, { specifier, typeOnly }: ModuleReference) {
  if (HISTORY_CHECKER.test(path) && specifier.startsWith('@nyx/'))
    return { message: `this file may not import ${specifier}`, remedy: INDEPENDENT };
  if (path.startsWith('packages/crm/src/replicated/') && specifier === '@nyx/scheduler' && !typeOnly) {
    const remedy =
      'Import @nyx/scheduler/replay. If a replica planned, every change of placement would need a feature level.';
    return { message: 'replicated code may import only the types of @nyx/scheduler', remedy };
  }
  // A package may import itself by name.
  if (!specifier.startsWith('@nyx/') || matches(specifier, [`@nyx/${from}`, `@nyx/${from}/*`])) return null;
  const allowed = MAY_IMPORT[from];
  if (!allowed) return { message: `the package ${from} is not in the import table`, remedy: 'Add it to the table.' };
  if (matches(specifier, allowed) || (typeOnly && matches(specifier, TYPES_TOO[from] ?? []))) return null;
  return {
    message: `${from} may not import ${specifier}`,
    remedy: `It may import ${allowed.join(', ') || 'no other package'}. Connect independent packages in the daemon.`,
  };
}

function relativeProblem(path: string, from: string, { specifier }: ModuleReference) {
  const target = posix.join(posix.dirname(path), specifier);
  if (!target.startsWith(`packages/${from}/`)) {
    return {
      message: `the relative import ${specifier} points outside the package`,
      remedy: 'Import the other package by its name.',
    };
  }
  if (!HISTORY_CHECKER.test(path) || HISTORY_CHECKER.test(target)) return null;
  return { message: `this file may not import ${specifier}`, remedy: INDEPENDENT };
}
