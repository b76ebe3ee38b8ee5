/**
 * Selects small, varied clusters from the fuzzer's generator, and records the decisions of `crm_simulate` for them in
 * `test/recorded`. The same generator, scheduler and Pacemaker version give the same files.
 *
 * Usage: `pnpm gen scheduler-cases`. A cluster on which the schedulers disagree is printed and left out, because Nyx
 * deliberately differs from each Pacemaker version in some rules. The cases in `intended-differences.ts` are kept.
 * Exits with 2 if `crm_simulate` is not installed.
 */

import { isDeepStrictEqual } from 'node:util';
import { type Element, walk, write } from '../fuzz/element.ts';
import { generateCluster } from '../fuzz/generate.ts';
import { Pacemaker } from '../fuzz/pacemaker-plan.ts';
import { THEMES, type Theme } from '../fuzz/themes.ts';
import { RECORDED_DIFFERENCES } from '../intended-differences.ts';
import { decisionsOf, ownDecisions, type RecordedCase, readCases, writeCases } from './case-files.ts';
import { expandOutline, outlineOf } from './outline.ts';

const SEEDS = 12_000;
const CASES_PER_TOPIC = 10;
const CHARACTERS_MAX = 2800;

interface Candidate extends RecordedCase {
  readonly root: Element;
  /** The features of the cluster and the kinds of decisions in its plan. */
  readonly traits: readonly string[];
}

type Topic = (candidate: Candidate) => boolean;

const plans =
  (pattern: RegExp): Topic =>
  ({ decisions }) =>
    decisions.some((line) => pattern.test(line));

/** Selects the clusters whose decisions change if the matching elements are removed. */
const dependsOn =
  (matches: (element: Element) => boolean): Topic =>
  ({ root, decisions }) => {
    const without = (each: Element): Element => ({
      ...each,
      children: each.children.filter((child) => !matches(child)).map(without),
    });
    return [...walk(root)].some(matches) && !isDeepStrictEqual(ownDecisions(without(root)), decisions);
  };

const TOPICS: Readonly<Record<string, Topic>> = {
  sets: dependsOn(({ children }) => children[0]?.name === 'resource_set'),
  rules: dependsOn(({ children }) => children[0]?.name === 'rule'),
  colocations: dependsOn(({ attributes }) => 'with-rsc' in attributes),
  orders: dependsOn(({ attributes }) => 'first' in attributes),
  locations: dependsOn(({ name, attributes }) => name === 'rsc_location' && 'node' in attributes),
  stickiness: dependsOn(({ attributes }) => attributes.name === 'resource-stickiness'),
  utilization: dependsOn(({ name }) => name === 'utilization'),
  failures: dependsOn(({ attributes }) => attributes.id?.endsWith('_last_failure_0') === true),
  migration: plans(/^\* Migrate /),
  fencing: plans(/ after .*fence /),
  groups: plans(/g\d-m2 (start|stop) .* after /),
  clones: plans(/^\* \w+ c\d/),
  promotion: plans(/^\S+ (promote|demote) /),
  notifications: plans(/-notify-/),
};

const sizeOf = (lines: readonly string[]): number => lines.join('\n').length;

/** Returns the cluster of the seed, unless it is too large to read or its plan changes nothing. */
function candidateOf(seed: number): readonly Candidate[] {
  const themes = Object.keys(THEMES) as Theme[];
  const theme = themes[seed % (2 * themes.length)] ?? null;
  const cluster = generateCluster(seed, theme);
  const outline = outlineOf(cluster.root);
  if (sizeOf(outline) > CHARACTERS_MAX) return [];
  const root = expandOutline(outline);
  const decisions = ownDecisions(root);
  const changes = decisions.filter((line) => line.startsWith('* ') && !/ fence\d/.test(line));
  if (changes.length === 0 || sizeOf([...outline, ...decisions]) > CHARACTERS_MAX) return [];
  const kinds = decisions.map((line) => `${line.split(' ')[1]}${line.endsWith('(blocked)') ? ' blocked' : ''}`);
  const name = theme === null ? `seed ${seed}` : `seed ${seed} of theme ${theme}`;
  return [{ name, outline, decisions, root, traits: [...new Set([...cluster.features, ...kinds])] }];
}

/** The number of recorded cases that have each trait. */
const recorded = new Map<string, number>();
const noveltyOf = ({ traits }: Candidate): number =>
  traits.reduce((sum, trait) => sum + 1 / (1 + (recorded.get(trait) ?? 0)) ** 2, 0);

/** Takes the most novel clusters of the topic out of `unused`, and returns them with Pacemaker's decisions. */
async function record(
  pacemaker: Pacemaker,
  topic: Topic,
  kept: readonly RecordedCase[],
  unused: Set<Candidate>,
): Promise<readonly RecordedCase[]> {
  const cases = [...kept];
  const left = [...unused].filter(topic);
  while (cases.length < CASES_PER_TOPIC) {
    const next = left.sort((one, other) => noveltyOf(other) - noveltyOf(one)).shift();
    if (!next) break;
    unused.delete(next);
    const plan = await pacemaker.plan(next.root, write(next.root));
    const decisions = plan.kind === 'plan' && !plan.facts.looped ? decisionsOf(plan.facts) : [];
    if (!isDeepStrictEqual(decisions, next.decisions)) {
      console.log(`  left out ${next.name}: ${plan.kind === 'plan' ? 'the decisions differ' : plan.message}`);
      continue;
    }
    cases.push({ name: next.name, outline: next.outline, decisions });
    for (const trait of next.traits) recorded.set(trait, (recorded.get(trait) ?? 0) + 1);
  }
  return cases;
}

async function main(pacemaker: Pacemaker): Promise<number> {
  const version = await pacemaker.version();
  if (version === null) {
    console.error('crm_simulate is not installed; install the Debian package pacemaker-cli-utils.');
    return 2;
  }
  const unused = new Set(Array.from({ length: SEEDS }, (_, seed) => candidateOf(seed)).flat());
  const listed = readCases().filter(({ name }) => name in RECORDED_DIFFERENCES);
  for (const [name, topic] of Object.entries(TOPICS)) {
    const prefix = `${name}.txt: `;
    const kept = listed
      .filter((each) => each.name.startsWith(prefix))
      .map((each) => ({ ...each, name: each.name.slice(prefix.length) }));
    const cases = await record(pacemaker, topic, kept, unused);
    writeCases(name, version, cases);
    console.log(`${name}: ${cases.length} cases`);
  }
  return 0;
}

const pacemaker = new Pacemaker();
try {
  process.exitCode = await main(pacemaker);
} finally {
  pacemaker.close();
}
