/** Reads the examples from `docs/guides/recipes` and runs them unchanged. */
import { nodesConfiguration } from '../../../tools/lab/cluster-files.ts';
import type { ClusterSession } from '../../../tools/lab/cluster-session.ts';
import { DEADLINE_MS } from '../../../tools/lab/deadline.ts';
import { pageAt } from '../../documentation/command-lines.ts';

export interface Recipe {
  /** The whole page, as Markdown. */
  readonly text: string;
  /** The commands that install the software on every node. */
  readonly installation: string;
  /** The YAML blocks, each with `resources` and `constraints`, in page order. */
  readonly documents: readonly string[];
  /** The shell blocks, in page order. */
  readonly commands: readonly string[];
}

/** Returns the recipe whose page is `NAME.md`. `edit` makes the replacements that the page asks of its reader. */
export const recipe = (name: string, edit = (page: string) => page): Recipe =>
  recipeIn(edit(pageAt(`docs/guides/recipes/${name}.md`)));

export function recipeIn(text: string): Recipe {
  const [installation = ''] = text.match(/(?:^ {4}(?:apt|systemctl) .*\n)+|(?<=`)apt install [^`]+/m) ?? [];
  const blocks = (language: string): readonly string[] =>
    [...text.matchAll(new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\``, 'gms'))].map(([, block = '']) => block);
  return { text, installation, documents: blocks('yaml'), commands: blocks('sh') };
}

/** Returns the recipe's shell block that contains `words`. Throws unless there is exactly one. */
export function blockWith({ commands }: Recipe, words: string): string {
  const [block, ...others] = commands.filter((each) => each.includes(words));
  if (block === undefined || others.length > 0) throw new Error(`not exactly one block of the recipe has: ${words}`);
  return block;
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
  const change = { document: `${nodes}${document}`, origin: 'docs/guides/recipes' };
  await session.lab.api(first).configure(change, { timeoutMs: DEADLINE_MS });
}
