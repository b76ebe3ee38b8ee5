/** Reads the cluster that a CIB, a configuration or a report describes. Each gives a model and a Nyx configuration. */

import { isDeepStrictEqual } from 'node:util';
import {
  type ClusterConfiguration,
  type ConfigurationError,
  readConfiguration,
  readStartConfiguration,
} from '@nyx/config';
import { withAssumedEdits } from '@nyx/config/editing';
import { assumedModel } from '@nyx/crm/planning';
import { NyxError } from '@nyx/foundation';
import { type ClusterModel, isReplacedBy, modelPredictor, type Predictor } from '@nyx/scheduler';
import { readDocumentFile } from '../arguments/document-file.ts';
import { MIB, originOf, readInputBytes } from '../arguments/input-file.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { readCibFile } from './cib-file.ts';

const REPORT_BYTES_MAX = 1024 * MIB;

export interface FileCluster extends Predictor {
  /** Returns the name in Nyx of a resource or node. The import names a clone after the resource in it. */
  readonly nameOf: (name: string) => string;
}

/** Without `atMs`, rules are evaluated at the time at which a CIB or a report was saved. */
export async function readFileCluster(
  kind: 'cib' | 'config' | 'report',
  path: string,
  atMs: number | null,
  terminal: Terminal,
): Promise<FileCluster> {
  if (kind === 'cib') return clusterOfCib(readCibFile(path), atMs, terminal);
  if (kind === 'report') {
    const { model, document } = await (await import('@nyx/report')).savedStateIn(
      readInputBytes(path, REPORT_BYTES_MAX),
      originOf(path),
    );
    return clusterOf({ ...model, nowMs: atMs ?? model.nowMs }, document);
  }
  const document = readDocumentFile(path);
  const read = readStartConfiguration(document, originOf(path));
  if (!read.ok) throw invalid(read.errors);
  for (const { code, rendered } of read.warnings) if (code === 'NYX_CONFIG_LOOK_ALIKE') terminal.note(`${rendered}\n`);
  return clusterOf(assumedModel(read.configuration, atMs ?? Date.now()), document);
}

async function clusterOfCib(cib: string, atMs: number | null, terminal: Terminal): Promise<FileCluster> {
  const nowMs = atMs ?? Date.now();
  const imported = (await import('@nyx/import')).importForSimulation(cib, { nowMs, asSaved: atMs === null });
  const { model, document, findings, nameOf } = imported;
  const grave = findings.filter(({ verdict, needsDecision }) => verdict === 'blocking' || needsDecision);
  const others = [...new Set(findings.flatMap((each) => (grave.includes(each) ? [] : each.what)))];
  for (const { line, what, reason } of grave) terminal.note(`Line ${line}, ${what}: ${reason}.`);
  if (model === null) throw invalid(imported.errors);
  const changes = others.length === 0 ? '' : ` It ignores or changes: ${others.join(', ')}.`;
  terminal.note(`The answer is for the configuration that the import would make.${changes}`);
  if (model.nowMs !== nowMs) {
    const saved = new Date(model.nowMs).toISOString();
    terminal.note(`Simulating as of ${saved}, when the CIB was saved. Use --at TIME for another time.`);
  }
  return clusterOf(model, document, nameOf);
}

const invalid = (errors: readonly ConfigurationError[]): NyxError =>
  new NyxError(errors[0]?.code ?? 'NYX_API_INTERNAL', `${errors.map(({ rendered }) => rendered).join('\n\n')}\n`);

function configurationIn(document: string): ClusterConfiguration {
  const read = readConfiguration(document, 'the configuration');
  if (!read.ok) throw invalid(read.errors);
  return read.configuration;
}

/** An assumed setting changes the model as it would change the model of a new cluster, so the state in the file stays. */
function clusterOf(model: ClusterModel, document: string, nameOf = (name: string) => name): FileCluster {
  const { nowMs, overrides = [] } = model;
  const predictor = modelPredictor(model, (edits) => {
    const kept = overrides.filter((override) => !isReplacedBy(edits, override));
    const before = assumedModel(configurationIn(document), nowMs, overrides);
    const after = assumedModel(configurationIn(withAssumedEdits(document, edits)), nowMs, kept);
    return withChanges(model, before, after) as ClusterModel;
  });
  return { ...predictor, nameOf };
}

const isTree = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

/** Returns `own` with the values of `after` where that differs from `before`. A list of another length is replaced as a whole. */
function withChanges(own: unknown, before: unknown, after: unknown): unknown {
  if (isDeepStrictEqual(before, after)) return own;
  if (!isTree(own) || !isTree(before) || !isTree(after)) return after;
  if (own.length !== before.length || own.length !== after.length) return after;
  const entries = Object.keys({ ...own, ...after }).map((key) => [key, withChanges(own[key], before[key], after[key])]);
  return Array.isArray(own)
    ? entries.map(([, value]) => value)
    : Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}
