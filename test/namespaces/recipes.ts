/** Reads the examples from `docs/guides/recipes.md` and runs them unchanged on lab nodes. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { nodesConfiguration } from '../../tools/lab/cluster-files.ts';
import type { ClusterSession } from '../../tools/lab/cluster-session.ts';
import { DEADLINE_MS } from '../../tools/lab/deadline.ts';
import { POSTGRESQL_VERSION } from '../../tools/lab/packages.ts';

/** Replaces the PostgreSQL version of Debian 12 with this machine's, as the page tells its readers to. */
export const withLocalPostgres = (text: string): string =>
  text.replace(/(?<=postgresql[/-]|cluster )15\b/g, POSTGRESQL_VERSION);

const PAGE = withLocalPostgres(readFileSync(join(import.meta.dirname, '../../docs/guides/recipes.md'), 'utf8'));

export interface Recipe {
  /** The whole section, as Markdown. */
  readonly text: string;
  /** The YAML blocks, each with `resources` and `constraints`, in page order. */
  readonly documents: readonly string[];
  /** The shell blocks, in page order. */
  readonly commands: readonly string[];
}

/** Returns the recipe under the given heading. Throws if the page has no such heading. */
export function recipe(heading: string): Recipe {
  const section = PAGE.split(/^## /m).find((each) => each.startsWith(`${heading}\n`));
  if (section === undefined) throw new Error(`docs/guides/recipes.md has no recipe ${heading}`);
  const blocks = (language: string): readonly string[] =>
    [...section.matchAll(new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\``, 'gms'))].map(([, text = '']) => text);
  return { text: section, documents: blocks('yaml'), commands: blocks('sh') };
}

/** Runs a shell script on a node and returns its output. Throws if any command fails. */
export async function runOn(session: ClusterSession, node: string, commands: string): Promise<string> {
  const { status, stdout, stderr } = await session.lab.exec(node, ['sh', '-e'], commands);
  if (status !== 0) throw new Error(`status ${status} on ${node} of\n${commands}\n${stdout}${stderr}`);
  return stdout.trim();
}

/** Replaces the cluster's resources and constraints with those in `document`. Resolves when the cluster has settled. */
export async function applyResources(session: ClusterSession, document: string): Promise<void> {
  const [first = ''] = session.nodes;
  const nodes = nodesConfiguration({ nodes: session.nodes.length, fencingTakesSeconds: 0 });
  const change = { document: `${nodes}${document}`, origin: 'docs/guides/recipes.md' };
  await session.lab.api(first).configure(change, { timeoutMs: DEADLINE_MS });
}
