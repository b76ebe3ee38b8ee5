/**
 * Reads blocks of name-value pairs (`instance_attributes`, `meta_attributes`, ...), and resolves their precedence and
 * rules.
 */
import type { Condition } from '../model/rule.ts';
import { dependsOnNode, dependsOnTime, holds, type RuleContext } from '../rules/evaluate.ts';
import { addMissing, type CibDocument, readScore, resolveReference } from './document.ts';
import { readRule } from './read-rules.ts';
import { childrenOf, type XmlElement } from './xml-tree.ts';

/** A block of name-value pairs, with the rule that controls when it applies. */
export interface AttributeBlock {
  readonly values: Readonly<Record<string, string>>;
  readonly condition: Condition | null;
}

function readPairs(document: CibDocument, set: XmlElement): Record<string, string> {
  const values: Record<string, string> = {};
  const holder = set.children.some((child) => child.name === 'attributes')
    ? set.children.filter((child) => child.name === 'attributes').flatMap((child) => child.children)
    : set.children;
  for (const child of holder) {
    if (child.name !== 'nvpair') continue;
    const pair = resolveReference(document, child);
    const name = child.attributes.name ?? pair.attributes.name;
    // An nvpair with the value `#default` is ignored, as if it were not set.
    if (name === undefined || pair.attributes.value === undefined || pair.attributes.value === '#default') continue;
    addMissing(values, [[name, pair.attributes.value]]);
  }
  return values;
}

/**
 * Returns the blocks named `setName` under `parents` in order of precedence: `firstId` first, then by score, then later
 * blocks before earlier ones.
 */
export function attributeBlocks(
  document: CibDocument,
  parents: readonly (XmlElement | undefined)[],
  setName: string,
  firstId?: string,
): readonly AttributeBlock[] {
  const blocks: { block: AttributeBlock; score: number }[] = [];
  for (const parent of parents) {
    for (const written of childrenOf(parent, setName)) {
      const set = resolveReference(document, written);
      const rule = set.children.find((child) => child.name === 'rule');
      const first = firstId !== undefined && set.attributes.id === firstId;
      blocks.push({
        block: {
          values: readPairs(document, set),
          condition: rule ? readRule(document, rule).condition : null,
        },
        score: first ? Infinity : readScore(set, set.attributes.score, 0),
      });
    }
  }
  // Among blocks with equal scores, the last one in the document takes precedence.
  return blocks
    .reverse()
    .sort((left, right) => right.score - left.score || 0)
    .map(({ block }) => block);
}

/** Adds the values of the blocks whose rules match to `into`, without overwriting existing values. */
export function mergeBlocks(
  into: Record<string, string>,
  blocks: readonly AttributeBlock[],
  context: RuleContext,
): void {
  for (const { values, condition } of blocks) {
    if (condition && !holds(condition, context)) continue;
    addMissing(into, Object.entries(values));
  }
}

/** A block whose rule depends on the time. */
export interface TimedBlock {
  readonly values: Readonly<Record<string, string>>;
  readonly condition: Condition;
}

/**
 * Separates the attribute blocks that have time-based rules from the rest. Drops a time-based value if a block of
 * higher precedence always overrides it.
 */
export function splitByTime(
  blocks: readonly AttributeBlock[],
  context: RuleContext,
): { readonly lasting: readonly AttributeBlock[]; readonly timed: readonly TimedBlock[] } {
  const lasting: AttributeBlock[] = [];
  const timed: TimedBlock[] = [];
  const said = new Set<string>();
  for (const block of blocks) {
    const { values, condition } = block;
    if (condition && dependsOnTime(condition)) {
      const left = Object.entries(values).filter(([name]) => !said.has(name));
      if (left.length > 0) timed.push({ values: Object.fromEntries(left), condition });
      continue;
    }
    lasting.push(block);
    if (!condition || holds(condition, context)) for (const name of Object.keys(values)) said.add(name);
  }
  return { lasting, timed };
}

/** Separates the blocks whose rules depend on the node from the rest. */
export function splitByNode(blocks: readonly AttributeBlock[]): {
  readonly everywhere: readonly AttributeBlock[];
  readonly byNode: readonly { readonly parameters: Readonly<Record<string, string>>; readonly condition: Condition }[];
} {
  const byNode: { parameters: Readonly<Record<string, string>>; condition: Condition }[] = [];
  const everywhere: AttributeBlock[] = [];
  for (const block of blocks) {
    if (block.condition && dependsOnNode(block.condition)) {
      byNode.push({ parameters: block.values, condition: block.condition });
    } else everywhere.push(block);
  }
  return { everywhere, byNode };
}
