/**
 * Differential fuzzer: compares Nyx's outcomes and waits with those of Pacemaker's `crm_simulate` on random clusters.
 *
 * Usage: `pnpm fuzz scheduler [OPTION...]`
 *
 * - `--seeds N`, `--from S`: run N seeds, starting at S.
 * - `--documents DIR`: instead of generating clusters, apply one to four random mutations to each CIB in DIR (`*.xml`
 *   or `NAME/cib.xml`).
 * - `--theme NAME`: generate clusters that focus on one area (see `themes.ts`).
 * - `--shrink N`: reduce the first N clusters with a difference to a minimal CIB.
 * - `--keep DIR`: write each reduced CIB to `DIR/SEED.xml`.
 *
 * Prints each difference, then their kinds, and the figures as JSON on the last line. "There" is Pacemaker, and "here"
 * is Nyx. The exit status is 1 after any fault: Nyx fences other nodes, lacks a needed wait, or throws. Other differences
 * are only counted, because Nyx places resources by its own rules. The status is 3 if `crm_simulate` is not installed.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { Input } from '../outcomes/answer.ts';
import { pacemakerDecisions, requirePacemaker } from '../outcomes/crm-simulate.ts';
import { type Difference, describeDifference } from '../outcomes/difference.ts';
import { outcomeOf } from '../outcomes/outcome.ts';
import { compareWithPacemaker, describeResults } from '../outcomes/pacemaker.ts';
import { outlineOf } from '../recorded/outline.ts';
import { changedCluster, findDocuments } from './documents.ts';
import { write } from './element.ts';
import { type GeneratedCluster, generateCluster } from './generate.ts';
import { shrink } from './shrink.ts';
import { THEMES, type Theme } from './themes.ts';

const { values } = parseArgs({
  options: {
    documents: { type: 'string' },
    theme: { type: 'string' },
    seeds: { type: 'string', default: '500' },
    from: { type: 'string', default: '1' },
    shrink: { type: 'string', default: '0' },
    keep: { type: 'string' },
  },
});

function themeOf(name: string | undefined): Theme | null {
  if (name === undefined) return null;
  if (name in THEMES) return name as Theme;
  console.error(`--theme must be one of ${Object.keys(THEMES).join(', ')}, not ${name}.`);
  process.exit(64);
}

/**
 * Replaces exit code 6 by one that Pacemaker, like Nyx, treats as an error of one node. Otherwise this known difference
 * would hide any other in many clusters.
 */
const withoutFatalErrors = (cib: string): string => cib.replaceAll('rc-code="6"', 'rc-code="4"');

/** Nyx also fences an online node on request while it is shutting down. Pacemaker does that only if it does not see the shutdown. */
const withoutOverruledShutdowns = (cib: string): string =>
  cib.replace(/<node_state [^>]*crmd="online"[^>/]*>.*?<\/node_state>/gs, (state) =>
    state.includes('name="terminate" value="true"') ? state.replace(/<nvpair [^>]*name="shutdown"[^>]*\/>/, '') : state,
  );

/** Returns `null` if one of the schedulers refuses the input. */
function compare(input: Input): readonly Difference[] | null {
  const theirs = pacemakerDecisions(withoutOverruledShutdowns(withoutFatalErrors(input.cib)));
  return theirs && compareWithPacemaker(input, (relations) => ({ ...theirs, outcome: outcomeOf(theirs, relations) }));
}

async function printShrunk({ root, nowMs, seed }: GeneratedCluster, wanted: string): Promise<void> {
  const small = await shrink(
    root,
    async (_, cib) => compare({ cib, nowMs })?.some(({ kind }) => kind === wanted) ?? false,
  );
  const differences = compare({ cib: write(small), nowMs }) ?? [];
  console.log([`seed ${seed}, reduced:`, ...outlineOf(small), ...differences.map(describeDifference)].join('\n  '));
  if (values.keep === undefined) return;
  mkdirSync(values.keep, { recursive: true });
  writeFileSync(join(values.keep, `${seed}.xml`), write(small));
}

const theme = themeOf(values.theme);
const documents = values.documents === undefined ? null : findDocuments(values.documents);
console.log(`Comparing with Pacemaker ${requirePacemaker()}.`);
const results = new Map<string, readonly Difference[] | null>();
let shrinksLeft = Number(values.shrink);
for (let seed = Number(values.from); results.size < Number(values.seeds); seed += 1) {
  const changed = documents && changedCluster(documents, seed);
  const cluster = changed ?? generateCluster(seed, theme);
  const differences = compare(cluster);
  results.set(`seed ${seed}`, differences);
  if (!differences?.[0]) continue;
  const origin = changed ? ` (${changed.original.name} with ${changed.changes.join('; ')})` : '';
  console.log([`seed ${seed}${origin}:`, ...differences.slice(0, 12).map(describeDifference)].join('\n  '));
  if (shrinksLeft > 0) await printShrunk(cluster, differences[0].kind);
  shrinksLeft -= 1;
}
console.log(describeResults(results));
process.exitCode = [...results.values()].some((differences) => differences?.some(({ isFault }) => isFault)) ? 1 : 0;
