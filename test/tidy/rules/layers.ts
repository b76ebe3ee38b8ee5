/**
 * Arranges the folders of the larger packages in layers: a file imports only from its own layer and from those below it.
 * `docs/architecture.md` says what each layer is for. Tests may import anything.
 */
import { posix } from 'node:path';
import { isTest, moduleReferences, type RepositoryFile } from '../source-file.ts';
import type { Violation } from '../violation.ts';

/** The entries of each directory, lowest first. `*` stands for the files in the directory that are not named. */
const LAYERS: Readonly<Record<string, string>> = {
  'packages/api/src': 'generated http storage tls access audit client listener server routes * io index.ts',
  'packages/console/src': 'model texts * parts forms screens main.tsx',
  'packages/config/src': 'model schema document checks * joining editing index.ts',
  'packages/crm/src': `schema-parts.ts reporting replicated scheduling storage ports.ts effects.ts health dc member history status
    * agent-programs query-worker io core.ts index.ts`,
  'packages/crm/src/replicated': 'machines messages state agreement rules model reporting apply *',
  'packages/crm/src/replicated/apply': '* instances nodes commands',
  'packages/crm/src/dc': 'planning fencing alerts *',
  'packages/scheduler/src': `model rules plan history settings cib compile observe replay.ts
    place sequence postpone.ts schedule.ts simulate explain index.ts`,
  'packages/crm/src/member': 'alerts fencing witness * databases checkpoint reporting',
};

/** Returns the entry of `directory` that contains `path`, and its position in the table: -1 if it is not listed. */
function layerOf(directory: string, path: string): { readonly name: string; readonly rank: number } {
  const [name = '', ...below] = posix.relative(directory, path).split('/');
  const order = LAYERS[directory]?.split(/\s+/) ?? [];
  return { name, rank: order.indexOf(order.includes(name) || below.length > 0 ? name : '*') };
}

const CRM = 'packages/crm/src/';

/** The code that reads events, incidents or alerts. These and the following paths are prefixes below {@link CRM}. */
const REPORTING = [
  'replicated/reporting/',
  'health/services.ts',
  'health/client-probes.ts',
  'health/outage-evidence.ts',
  'health/routine-work.ts',
  'health/return-wait.ts',
  'dc/alerts/',
  'member/alerts/',
  'member/reporting/',
  'history/',
  'status/',
];

/** Any code may write through these. They return no reporting data, and never throw. */
const WRITERS = ['replicated/reporting/record.ts', 'replicated/reporting/guard.ts'];

/** The code that only passes reporting data on, with the reporting code that it may import. */
const CARRIERS: Readonly<Record<string, readonly string[]>> = {
  'replicated/replica.ts': ['replicated/reporting/summary.ts'],
  'dc/cycle-memory.ts': ['dc/alerts/'],
  'member/disk-handler.ts': ['replicated/reporting/journal-cursor.ts'],
  'member/member-reports.ts': ['replicated/reporting/link-outages.ts'],
  'storage/state-log.ts': ['replicated/reporting/journal.ts'],
  'manager-core.ts': REPORTING,
  'io/manager.ts': REPORTING,
  'io/alerts.ts': ['member/alerts/'],
  'io/ring-session.ts': ['status/local-services.ts'],
  'io/stored-cluster.ts': ['replicated/reporting/journal.ts'],
  'core.ts': REPORTING,
  'index.ts': REPORTING,
};

const isAmong = (prefixes: readonly string[], path: string): boolean =>
  prefixes.some((prefix) => path.startsWith(CRM + prefix));

/** Keeps decisions from reading the reporting part of the state, which may differ between members. */
function readersOfReporting({ path, source }: RepositoryFile): readonly Violation[] {
  if (!source || isTest(path) || !path.startsWith(CRM) || isAmong(REPORTING, path)) return [];
  const carried = Object.entries(CARRIERS).flatMap(([carrier, imports]) => (isAmong([carrier], path) ? imports : []));
  return moduleReferences(source).flatMap(({ specifier, offset }) => {
    const target = posix.join(posix.dirname(path), specifier);
    if (!isAmong(REPORTING, target) || isAmong([...WRITERS, ...carried], target)) return [];
    const message = `code that decides may not import ${specifier}, which reads the reporting part of the state`;
    const remedy = 'Make the fact that it needs safety data, or write through replicated/reporting/record.ts.';
    return [{ path, line: source.lineAt(offset), rule: 'layers', message, remedy }];
  });
}

export function layers(file: RepositoryFile): readonly Violation[] {
  const upward = upwardImports(file);
  return upward.length > 0 ? upward : readersOfReporting(file);
}

function upwardImports({ path, source }: RepositoryFile): readonly Violation[] {
  if (!source || isTest(path)) return [];
  return Object.keys(LAYERS)
    .filter((directory) => path.startsWith(`${directory}/`))
    .flatMap((directory): readonly Violation[] => {
      const own = layerOf(directory, path);
      if (own.rank < 0) {
        const remedy = 'Add it to the table in test/tidy/rules/layers.ts, and to docs/architecture.md.';
        return [{ path, line: 1, rule: 'layers', message: `${own.name} is not a layer of ${directory}`, remedy }];
      }
      return moduleReferences(source).flatMap(({ specifier, offset }) => {
        const target = posix.join(posix.dirname(path), specifier);
        if (!specifier.startsWith('.') || !target.startsWith(`${directory}/`)) return [];
        const other = layerOf(directory, target);
        if (other.rank <= own.rank) return [];
        const message = `${own.name} may not import ${other.name}, which is above it in ${directory}`;
        const remedy = 'Move the shared code down, or pass the value in as a parameter.';
        return [{ path, line: source.lineAt(offset), rule: 'layers', message, remedy }];
      });
    });
}
