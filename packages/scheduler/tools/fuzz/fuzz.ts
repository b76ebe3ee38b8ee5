/**
 * Differential fuzzer: compares Nyx's plans with those of Pacemaker's `crm_simulate` on random clusters.
 *
 * Usage: `pnpm fuzz scheduler [OPTION...]`
 *
 * - `--seeds N`, `--from S`: run N seeds, starting at S.
 * - `--documents DIR`: instead of generating clusters, apply one to four random mutations to each CIB in DIR (`*.xml`
 *   or `NAME/cib.xml`). CIBs on which the schedulers already disagree are skipped and counted in `leftOut`.
 * - `--theme NAME`: generate clusters that focus on one area (see `themes.ts`).
 * - `--shrink N`: reduce the first N disagreements to a minimal CIB.
 * - `--keep DIR`: write each reduced CIB to `DIR/SEED.xml`.
 * - `--orders`: also count differences in action ordering as disagreements.
 * - `--min-agreement PERCENT`: the minimum `agreement` to pass. The default is 95, because nearly 5 % of the clusters
 *   show a difference that `docs/internals/scheduler/version-differences.md` lists.
 * - `--json`: print only the final JSON object.
 *
 * Prints each disagreement, then a JSON object on the last line. `strictAgreement` counts all disagreements.
 * `agreement` excludes those caused only by rules that Pacemaker has changed since the installed version (see
 * `version-differences.ts`). The exit status is 1 if `agreement` is below the minimum or if Nyx's scheduler throws,
 * and 3 if `crm_simulate` is not installed.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { PlacementRules } from '../../src/state/cluster.ts';
import { type ChangedCluster, changedCluster, findDocuments } from './documents.ts';
import { type Element, write } from './element.ts';
import { type GeneratedCluster, generateCluster } from './generate.ts';
import { ownPlan } from './own-plan.ts';
import { Pacemaker } from './pacemaker-plan.ts';
import { agrees, comparePlans, type Difference, isEmpty, type PlanDifference } from './plan-facts.ts';
import { shrink } from './shrink.ts';
import { THEMES, type Theme } from './themes.ts';
import { type ChangedRule, changedRulesBehind } from './version-differences.ts';

const { values } = parseArgs({
  options: {
    documents: { type: 'string' },
    theme: { type: 'string' },
    seeds: { type: 'string', default: '500' },
    from: { type: 'string', default: '1' },
    'min-agreement': { type: 'string', default: '95' },
    shrink: { type: 'string', default: '3' },
    orders: { type: 'boolean', default: false },
    keep: { type: 'string' },
    json: { type: 'boolean', default: false },
  },
});
if (values.keep !== undefined) mkdirSync(values.keep, { recursive: true });
const AT_ONCE = 2;
const theme = themeOf(values.theme);

function themeOf(name: string | undefined): Theme | null {
  if (name === undefined) return null;
  if (name in THEMES) return name as Theme;
  console.error(`--theme must be one of ${Object.keys(THEMES).join(', ')}, not ${name}.`);
  process.exit(64);
}

type Verdict =
  | { readonly kind: 'same' | 'order' | 'different'; readonly difference: PlanDifference }
  | { readonly kind: 'changed'; readonly difference: PlanDifference; readonly rules: readonly ChangedRule[] }
  | { readonly kind: 'refused' | 'crashed' | 'failed'; readonly message: string };

const pacemaker = new Pacemaker();
const version = await pacemaker.version();
/**
 * Nyx follows the rules of Pacemaker 3.0, so version differences can explain a disagreement only with an older version.
 */
const isOlder = Number.parseInt(version ?? '', 10) < 3;

/**
 * Replaces exit code 6 by one that Pacemaker, like Nyx, treats as an error of one node. Otherwise this known difference
 * would hide any other in many clusters.
 */
const withoutFatalErrors = (cib: string): string => cib.replaceAll('rc-code="6"', 'rc-code="4"');

async function compareSchedulers(root: Element, cib: string, nowMs: number): Promise<Verdict> {
  const theirs = await pacemaker.plan(root, withoutFatalErrors(cib));
  if (theirs.kind !== 'plan') return theirs;
  try {
    const compare = (placementRules?: PlacementRules): PlanDifference =>
      comparePlans(theirs.facts, ownPlan(root, cib, nowMs, placementRules));
    const difference = compare();
    if (agrees(difference)) return { kind: isEmpty(difference.orders) ? 'same' : 'order', difference };
    const rules = isOlder ? changedRulesBehind((older) => agrees(compare(older))) : null;
    return rules ? { kind: 'changed', difference, rules } : { kind: 'different', difference };
  } catch (error) {
    return { kind: 'failed', message: error instanceof Error ? (error.stack ?? error.message) : String(error) };
  }
}

const isBad = (verdict: Verdict): boolean =>
  verdict.kind === 'different' || verdict.kind === 'failed' || (values.orders && verdict.kind === 'order');

const documents = values.documents === undefined ? null : findDocuments(values.documents);
const comparable = new Map<string, Promise<boolean>>();

/** Returns the cluster for a seed, or `null` if the schedulers already disagree on the unmutated input CIB. */
async function clusterOf(seed: number): Promise<GeneratedCluster | ChangedCluster | null> {
  if (!documents) return generateCluster(seed, theme);
  const cluster = changedCluster(documents, seed);
  const { name, root, nowMs } = cluster.original;
  const same = comparable.get(name) ?? compareSchedulers(root, write(root), nowMs).then(isAgreed);
  comparable.set(name, same);
  return (await same) ? cluster : null;
}

const isAgreed = ({ kind }: Verdict): boolean => kind === 'same' || (kind === 'order' && !values.orders);

const log = (text: string): void => {
  if (!values.json) console.log(text);
};

function printDifference(title: string, { missing, extra }: Difference): void {
  for (const line of missing.slice(0, 12)) log(`  ${title} only Pacemaker: ${line}`);
  for (const line of extra.slice(0, 12)) log(`  ${title} only Nyx:       ${line}`);
}

function printVerdict(verdict: Verdict): void {
  if (!('difference' in verdict)) {
    log(`  ${verdict.message}`);
    return;
  }
  printDifference('summary', verdict.difference.summary);
  printDifference('action ', verdict.difference.actions);
  if (verdict.kind === 'order') printDifference('order  ', verdict.difference.orders);
}

/** Classifies a disagreement, so that shrinking keeps reproducing the same bug instead of a different one. */
function signature(verdict: Verdict): string {
  if (!('difference' in verdict)) return verdict.kind;
  const { summary, actions } = verdict.difference;
  const words = (title: string, difference: Difference): string[] => [
    ...difference.missing.map((line) => `${title}-${line.split(' ')[title === 'a' ? 2 : 0]}`),
    ...difference.extra.map((line) => `${title}+${line.split(' ')[title === 'a' ? 2 : 0]}`),
  ];
  return [...new Set([...words('s', summary), ...words('a', actions)])].sort().join(' ') || verdict.kind;
}

async function printShrunk(cluster: GeneratedCluster, verdict: Verdict): Promise<void> {
  const parts = new Set(signature(verdict).split(' '));
  const small = await shrink(cluster.root, async (root, cib) => {
    const next = await compareSchedulers(root, cib, cluster.nowMs);
    return (
      isBad(next) &&
      next.kind === verdict.kind &&
      signature(next)
        .split(' ')
        .every((part) => parts.has(part))
    );
  });
  log(`  shrunk:`);
  printVerdict(await compareSchedulers(small, write(small), cluster.nowMs));
  log(write(small, '    '));
  if (values.keep !== undefined) writeFileSync(join(values.keep, `${cluster.seed}.xml`), write(small));
}

async function main(): Promise<number> {
  if (version === null) {
    console.error('crm_simulate is not installed; install the Debian package pacemaker-cli-utils.');
    return 3;
  }
  const counts: Record<Verdict['kind'], number> = {
    same: 0,
    order: 0,
    different: 0,
    changed: 0,
    refused: 0,
    crashed: 0,
    failed: 0,
  };
  const features = new Map<string, { clusters: number; different: number }>();
  const changedRules = new Map<ChangedRule, number>();
  const disagreeing: number[] = [];
  const from = Number(values.from);
  let next = from;
  let leftOut = 0;
  let shrinksLeft = Number(values.shrink);
  const work = async (): Promise<void> => {
    while (next < from + Number(values.seeds)) {
      const seed = next;
      next += 1;
      const cluster = await clusterOf(seed);
      if (!cluster) {
        leftOut += 1;
        continue;
      }
      const verdict = await compareSchedulers(cluster.root, cluster.cib, cluster.nowMs);
      counts[verdict.kind] += 1;
      const bad = isBad(verdict);
      for (const feature of cluster.features) {
        const row = features.get(feature) ?? { clusters: 0, different: 0 };
        features.set(feature, { clusters: row.clusters + 1, different: row.different + (bad ? 1 : 0) });
      }
      if (verdict.kind === 'changed') {
        log(`seed ${seed}: changed rules ${verdict.rules.join(', ')}`);
        for (const rule of verdict.rules) changedRules.set(rule, (changedRules.get(rule) ?? 0) + 1);
      }
      if (!bad) continue;
      disagreeing.push(seed);
      log(`seed ${seed}: ${verdict.kind} [${signature(verdict)}]`);
      if ('changes' in cluster) log(`  ${cluster.original.name} with ${cluster.changes.join('; ')}`);
      printVerdict(verdict);
      if (shrinksLeft > 0) {
        shrinksLeft -= 1;
        await printShrunk(cluster, verdict);
      }
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
  log('\nfeature: clusters that use it, disagreements among them');
  for (const [name, row] of [...features].sort(([left], [right]) => left.localeCompare(right))) {
    log(`  ${name.padEnd(34)} ${String(row.clusters).padStart(6)} ${String(row.different).padStart(6)}`);
  }
  return report(version, counts, { disagreeing, features, changedRules, leftOut });
}

interface Findings {
  readonly disagreeing: readonly number[];
  readonly features: ReadonlyMap<string, { readonly clusters: number; readonly different: number }>;
  /**
   * For each placement rule that changed between Pacemaker versions, the number of plan disagreements that it helps to
   * explain.
   */
  readonly changedRules: ReadonlyMap<ChangedRule, number>;
  readonly leftOut: number;
}

const sorted = <T>(values: ReadonlyMap<string, T>): Record<string, T> =>
  Object.fromEntries([...values].sort(([left], [right]) => left.localeCompare(right)));

function report(
  version: string,
  counts: Readonly<Record<Verdict['kind'], number>>,
  { disagreeing, features, changedRules, leftOut }: Findings,
): number {
  const agreeing = counts.same + counts.order;
  const comparable = agreeing + counts.different + counts.failed;
  const compared = comparable + counts.changed;
  const percent = (part: number, whole: number): number =>
    whole === 0 ? 0 : Number(((100 * part) / whole).toFixed(2));
  const agreement = percent(agreeing, comparable);
  const figures = {
    pacemaker: version,
    from: Number(values.from),
    seeds: Number(values.seeds),
    compared,
    agreement,
    strictAgreement: percent(agreeing, compared),
    orderAgreement: percent(counts.same, compared),
    ...counts,
    ...(documents ? { leftOut } : {}),
    changedRules: sorted(changedRules),
    disagreeing: [...disagreeing].sort((left, right) => left - right),
    ...(values.json ? { features: sorted(features) } : {}),
  };
  console.log(JSON.stringify(figures));
  return compared > 0 && counts.failed === 0 && agreement >= Number(values['min-agreement']) ? 0 : 1;
}

try {
  process.exitCode = await main();
} finally {
  pacemaker.close();
}
