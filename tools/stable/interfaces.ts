/** Reads all public interfaces, stable or not, from the code that implements them. */
import { ERROR_CATALOGUE, type NyxErrorCode } from '@nyx/foundation';
import { statusOfCode } from '../../packages/api/src/http/problem.ts';
import type { OpenApiDocument, Operation } from '../../packages/api/src/server/openapi.ts';
import { localApi } from '../../packages/api/test/fixtures.ts';
import { ScriptedCluster } from '../../packages/api/test/scripted-cluster.ts';
import { witnessStatus } from '../../packages/api/test/statuses.ts';
import type { OptionDescriptions } from '../../packages/cli/src/command.ts';
import { GLOBAL_OPTIONS } from '../../packages/cli/src/command-line.ts';
import { ENTRIES } from '../../packages/cli/src/command-table.ts';
import { EXIT } from '../../packages/cli/src/exit-code.ts';
import { CHECK_EXIT } from '../../packages/cli/src/monitoring-plugin.ts';
import { EVENT_KINDS } from '../../packages/contract/src/event-kinds.ts';
import { PROBLEM_KINDS } from '../../packages/contract/src/problems.ts';
import { FINDING_KINDS } from '../../packages/doctor/src/core/findings.ts';

type Table<Row> = Readonly<Record<string, Row>>;

export interface Interfaces {
  readonly api: OpenApiDocument;
  readonly commands: Table<{ readonly kind: string; readonly usage: string; readonly options: OptionDescriptions }>;
  readonly globalOptions: OptionDescriptions;
  readonly exitCodes: Table<Table<number>>;
  readonly metrics: Table<{ readonly type: string; readonly labels: readonly string[]; readonly help: string }>;
  /** The HTTP status of each error code. */
  readonly errors: Table<number>;
  readonly eventKinds: readonly string[];
  readonly problemKinds: readonly string[];
  readonly findings: readonly string[];
}

function metricsIn(text: string): Interfaces['metrics'] {
  const families = [...text.matchAll(/^# HELP (\S+) (.*)\n# TYPE \S+ (\w+)((?:\n[^#\n].*)*)/gm)];
  return Object.fromEntries(
    families.map(([, name, help, type, samples = '']) => [
      name,
      { type, help, labels: [...new Set(samples.match(/\w+(?==")/g))].sort() },
    ]),
  );
}

export async function readInterfaces(): Promise<Interfaces> {
  const cluster = new ScriptedCluster();
  cluster.show({ ...witnessStatus(), fencing: cluster.status().fencing });
  const app = await localApi(cluster);
  const [document, metrics] = [await app.inject('/openapi.json'), await app.inject('/metrics')];
  await app.close();
  const commands = ENTRIES.map(async ({ words, kind, load }) => {
    const { argumentsUsage, options } = await load();
    return [words, { kind, usage: argumentsUsage, options }] as const;
  });
  return {
    api: document.json(),
    commands: Object.fromEntries(await Promise.all(commands)),
    globalOptions: GLOBAL_OPTIONS,
    exitCodes: { nyxctl: EXIT, 'status --check': CHECK_EXIT },
    metrics: metricsIn(metrics.body),
    errors: Object.fromEntries(Object.keys(ERROR_CATALOGUE).map((code) => [code, statusOfCode(code as NyxErrorCode)])),
    eventKinds: Object.keys(EVENT_KINDS),
    problemKinds: PROBLEM_KINDS,
    findings: Object.keys(FINDING_KINDS),
  };
}

/** Returns each operation with its route, such as `GET /metrics`. */
export const operationsOf = ({ paths }: OpenApiDocument): readonly (Operation & { readonly route: string })[] =>
  Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({ route: `${method.toUpperCase()} ${path}`, ...operation })),
  );
