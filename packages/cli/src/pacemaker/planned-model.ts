/**
 * Builds a scheduler model from a file named on the command line: a Pacemaker CIB (`--cib`), a Nyx configuration
 * (`--config`) or a report (`--report`). Without such a file, commands use the live cluster.
 */
import { NyxError } from '@nyx/foundation';
import type { ClusterModel, Predictor } from '@nyx/scheduler';
import { originOf, readInputBytes, readInputFile } from '../arguments/input-file.ts';
import { UsageError } from '../arguments/usage-error.ts';
import type { GivenOptions, OptionDescriptions } from '../command.ts';
import type { Terminal } from '../terminal/terminal.ts';

export const FILE_OPTIONS: OptionDescriptions = {
  cib: { value: 'FILE', help: 'Use a Pacemaker CIB instead of the live cluster' },
  config: {
    value: 'FILE',
    help: 'Use a configuration file instead of the live cluster, and assume that no resource is running yet',
  },
  report: { value: 'FILE', help: 'Use the state saved in a report instead of the live cluster' },
  at: { value: 'TIME', help: 'Evaluate time-based rules as of this time, such as 2026-11-22T14:30:00Z' },
};

export const FILE_HELP =
  'Without --cib, --config or --report, uses the state of the live cluster. Nothing is changed, and a read-only token is enough. ' +
  'Use - as FILE to read from stdin.';

/**
 * Returns `--at` in milliseconds since the Unix epoch, or `null` if it was not given. Throws a {@link UsageError} for
 * an invalid time.
 */
export function momentOption(options: GivenOptions): number | null {
  const text = options.value('at');
  if (text === null) return null;
  const moment = Date.parse(text);
  if (Number.isNaN(moment)) {
    throw new UsageError(`Invalid time for --at: ${text}.`, 'Use the form 2026-11-22T14:30:00Z.');
  }
  return moment;
}

/** Predicts from a Nyx configuration file, assuming that all nodes are online and no resource is running. */
async function predictorOfConfiguration(path: string, nowMs: number): Promise<Predictor> {
  const { readConfiguration } = await import('@nyx/config');
  const { withAssumedEdits } = await import('@nyx/config/editing');
  const { assumedModel } = await import('@nyx/crm/planning');
  const { modelPredictor } = await import('@nyx/scheduler');
  const modelOf = (document: string): ClusterModel => {
    const result = readConfiguration(document, path === '-' ? 'stdin' : path, {});
    if (result.ok) return assumedModel(result.configuration, nowMs);
    const [first] = result.errors;
    const message = result.errors.map(({ rendered }) => rendered).join('\n\n');
    throw new NyxError(first?.code ?? 'NYX_API_INTERNAL', `${message}\n`);
  };
  const document = readInputFile(path);
  return modelPredictor(modelOf(document), (edits) => modelOf(withAssumedEdits(document, edits)));
}

/**
 * Returns the model of a CIB. Without `--at`, rules are evaluated at the time the CIB was saved, and a note says so.
 */
async function modelOfCib(path: string, atMs: number | null, terminal: Terminal): Promise<ClusterModel> {
  const { readCib } = await import('@nyx/scheduler');
  const nowMs = atMs ?? Date.now();
  const model = readCib(readInputFile(path), { nowMs, asSaved: atMs === null });
  if (model.nowMs !== nowMs) {
    terminal.note(
      `Simulating as of ${new Date(model.nowMs).toISOString()}, when the CIB was saved. Use --at TIME for another time.`,
    );
  }
  return model;
}

/** Returns the model that `nyxctl report` saved. Without `--at`, rules are evaluated at the time of the report. */
async function modelOfReport(path: string, atMs: number | null): Promise<ClusterModel> {
  const { savedModelIn } = await import('@nyx/report');
  const model = await savedModelIn(readInputBytes(path), originOf(path));
  return { ...model, nowMs: atMs ?? model.nowMs };
}

/** Returns the cluster that the given file describes, or `null` if the live cluster is to be used. */
export async function clusterOfFile(options: GivenOptions, terminal: Terminal): Promise<Predictor | null> {
  const cib = options.value('cib');
  const configuration = options.value('config');
  const report = options.value('report');
  const [first, second] = ['cib', 'config', 'report'].filter((name) => options.has(name));
  if (second !== undefined) throw new UsageError(`--${first} and --${second} cannot be used together.`);
  const atMs = momentOption(options);
  if (configuration !== null) return predictorOfConfiguration(configuration, atMs ?? Date.now());
  const model =
    report !== null ? await modelOfReport(report, atMs) : cib !== null && (await modelOfCib(cib, atMs, terminal));
  return model ? (await import('@nyx/scheduler')).modelPredictor(model) : null;
}
