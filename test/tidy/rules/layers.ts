/**
 * Arranges the folders of the larger packages in layers: a file imports only from its own layer and from those below it.
 * `docs/architecture.md` says what each layer is for. Tests may import anything.
 */
import { posix } from 'node:path';
import { isTest, moduleReferences, type RepositoryFile } from '../source-file.ts';
import type { Violation } from '../violation.ts';

/** The entries of each directory, lowest first. `*` stands for the files in the directory that are not named. */
const LAYERS: Readonly<Record<string, string>> = {
  'packages/api/src': 'http storage tls access audit client listener server routes * io index.ts',
  'packages/console/src': 'model texts * parts forms screens main.tsx',
  'packages/config/src': 'model schema document checks * joining editing index.ts',
  'packages/crm/src': `schema-parts.ts reporting replicated scheduling storage ports.ts effects.ts health dc member history status
    * agent-programs query-worker io core.ts index.ts`,
  'packages/crm/src/replicated': 'machines messages state agreement rules model apply *',
  'packages/crm/src/replicated/apply': '* instances nodes commands',
  'packages/crm/src/dc': 'planning fencing alerts *',
  'packages/scheduler/src': `model rules plan history state replay cib constraints assign actions ordering graph report
    run.ts schedule.ts status simulate explain index.ts`,
  'packages/crm/src/member': 'alerts fencing witness * checkpoint',
};

/** Returns the entry of `directory` that contains `path`, and its position in the table: -1 if it is not listed. */
function layerOf(directory: string, path: string): { readonly name: string; readonly rank: number } {
  const [name = '', ...below] = posix.relative(directory, path).split('/');
  const order = LAYERS[directory]?.split(/\s+/) ?? [];
  return { name, rank: order.indexOf(order.includes(name) || below.length > 0 ? name : '*') };
}

export function layers({ path, source }: RepositoryFile): readonly Violation[] {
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
