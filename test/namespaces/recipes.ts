/** The examples of `docs/guides/recipes.md`, read from the page and put to work on the lab's nodes as they stand there. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { nodesConfiguration } from '../../tools/lab/cluster-files.ts';
import type { ClusterSession } from '../../tools/lab/cluster-session.ts';
import { DEADLINE_MS } from '../../tools/lab/deadline.ts';

const PAGE = readFileSync(join(import.meta.dirname, '../../docs/guides/recipes.md'), 'utf8');

interface Recipe {
  /** Documents with `resources` and `constraints`, in the order of the page. */
  readonly documents: readonly string[];
  /** Commands in the order of the page. */
  readonly commands: readonly string[];
}

/** The recipe under a heading of the page. */
export function recipe(heading: string): Recipe {
  const section = PAGE.split(/^## /m).find((each) => each.startsWith(`${heading}\n`));
  if (section === undefined) throw new Error(`docs/guides/recipes.md has no recipe ${heading}`);
  const blocks = (language: string): readonly string[] =>
    [...section.matchAll(new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\``, 'gms'))].map(([, text = '']) => text);
  return { documents: blocks('yaml'), commands: blocks('sh') };
}

/** Runs commands of shell on a node, each of which must succeed. */
export async function runOn(session: ClusterSession, node: string, commands: string): Promise<string> {
  const { status, stdout, stderr } = await session.lab.exec(node, ['sh', '-e'], commands);
  if (status !== 0) throw new Error(`status ${status} on ${node} of\n${commands}\n${stdout}${stderr}`);
  return stdout.trim();
}

/** Has the cluster run what the document says, and nothing else. Resolves once that is in force and has settled. */
export async function putInForce(session: ClusterSession, document: string): Promise<void> {
  const [first = ''] = session.nodes;
  const nodes = nodesConfiguration({ nodes: session.nodes.length, fencingTakesSeconds: 0 });
  const change = { document: `${nodes}${document}`, origin: 'docs/guides/recipes.md' };
  await session.lab.api(first).configure(change, { timeoutMs: DEADLINE_MS });
}
