/** Collects the configurations that the documents and examples of this source tree give to users. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readConfiguration } from '../../packages/config/src/index.ts';

const REPOSITORY = join(import.meta.dirname, '..', '..');
const SOURCES = ['docs/{guides,reference}/**/*.md', 'docs/*.md', 'deploy/**/*.yaml'];

const NODES = `cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2] }
`;
const OTHER_NODES = NODES.replace('nyx-primary', 'alpha').replace('nyx-secondary', 'beta');
const FENCING = 'fencing:\n  power: { agent: fence_ipmilan, targets: [nyx-primary, nyx-secondary] }\n';

const dummies = (...ids: string[]): string => ids.map((id) => `  ${id}: { agent: ocf:heartbeat:Dummy }\n`).join('');

/** Most examples are a part of a file. Returns the files that a part can belong to, the smallest first. */
function completions(part: string): readonly string[] {
  const bodies = [
    part,
    part.replace('resources:\n', `$&${dummies('data-files')}`),
    `resources:\n${dummies('web', 'database', 'report')}${part}`,
  ];
  const heads = ['', NODES, OTHER_NODES, NODES + FENCING, `${OTHER_NODES}fencing: unfenced\n`];
  return heads.flatMap((head) => bodies.map((body) => head + body));
}

/** Returns complete configurations by file name. Throws if an example in a recipe is none. */
export function documentedConfigurations(): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const path of globSync(SOURCES, { cwd: REPOSITORY })) {
    const text = readFileSync(join(REPOSITORY, path), 'utf8');
    const parts = path.endsWith('.md')
      ? [...text.matchAll(/```yaml\n(.*?)```/gs)].map(([, part = '']) => part)
      : [text];
    for (const [index, part] of parts.entries()) {
      const document = completions(part).find((each) => readConfiguration(each, path).ok);
      if (document) found.set(`${path.replace(/\.\w+$/, '').replaceAll('/', '-')}-${index + 1}.yaml`, document);
      else if (path.includes('/recipes/')) throw new Error(`example ${index + 1} of ${path} is not valid`);
    }
  }
  return found;
}
