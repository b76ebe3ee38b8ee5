/** Checks metrics, queries and rules with `promtool`, from the Debian package `prometheus`. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ReplicatedVolume, StatusView } from '@nyx/contract';
import { localApi, temporaryDirectory } from './fixtures.ts';
import { ScriptedCluster } from './scripted-cluster.ts';

export const hasPromtool = spawnSync('promtool', ['--version']).status === 0;
/** A suffix for the names of tests that are skipped without promtool. */
export const NEEDS_PROMTOOL = hasPromtool ? '' : ' (skipped: needs promtool from the Debian package prometheus)';

/** Runs promtool and returns its error output; empty on success. */
export function promtool(args: readonly string[], input = ''): string {
  const { status, stdout, stderr } = spawnSync('promtool', args, { input, encoding: 'utf8' });
  return status === 0 ? '' : `status ${status}\n${stdout}${stderr}`;
}

/** Returns the body of `/metrics` for a cluster with the given status. */
export async function metricsOf(status: StatusView, volumes: readonly ReplicatedVolume[] = []): Promise<string> {
  const app = await localApi(new ScriptedCluster(status), volumes);
  try {
    return (await app.inject('/metrics')).body;
  } finally {
    await app.close();
  }
}

export interface Series {
  readonly series: string;
  readonly values: string;
}

/** Longer than the `for` duration of any alert. */
const MINUTES = 75;
const ASKED_AT = '70m';

/** Converts `metrics` to constant time series, with the labels that scraping adds. */
export const seriesOf = (metrics: string, job: string, instance: string): readonly Series[] =>
  metrics
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => {
      const [, name = '', labels = '', value = ''] = /^(\w+)(?:\{(.*)\})? (\S+)$/.exec(line) ?? [];
      const all = [`job="${job}"`, `instance="${instance}"`, ...(labels === '' ? [] : [labels])];
      return { series: `${name}{${all.join(',')}}`, values: Array(MINUTES).fill(value.replace('+', '')).join(' ') };
    });

/** The result of a query: the labels and value of each sample. */
export type Answer = readonly (readonly [labels: string, value: number])[];

/**
 * Evaluates the rules in `ruleFiles` and then the queries over the series. Returns the differences from the expected
 * results; empty if there are none.
 */
export function evaluate(
  series: readonly Series[],
  answers: Readonly<Record<string, Answer>>,
  ruleFiles: readonly string[] = [],
): string {
  const queries = Object.entries(answers).map(([expr, samples]) => ({
    expr,
    eval_time: ASKED_AT,
    exp_samples: samples.map(([labels, value]) => ({ labels: `{${labels}}`, value })),
  }));
  const directory = temporaryDirectory();
  const file = join(directory.path, 'situation.json');
  try {
    const test = { interval: '1m', input_series: series, promql_expr_test: queries };
    writeFileSync(file, JSON.stringify({ rule_files: ruleFiles, evaluation_interval: '1m', tests: [test] }));
    return promtool(['test', 'rules', file]);
  } finally {
    directory.remove();
  }
}
