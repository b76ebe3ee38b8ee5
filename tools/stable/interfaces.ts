/** Reads all public interfaces, stable or not, from the code that implements them. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ERROR_CATALOGUE, type NyxErrorCode } from '@nyx/foundation';
import { statusOfCode } from '../../packages/api/src/http/problem.ts';
import type { OpenApiDocument, Operation } from '../../packages/api/src/server/openapi.ts';
import { localApi } from '../../packages/api/test/fixtures.ts';
import { ScriptedCluster } from '../../packages/api/test/scripted-cluster.ts';
import { witnessStatus } from '../../packages/api/test/statuses.ts';
import { GLOBAL_OPTIONS } from '../../packages/cli/src/arguments/command-line.ts';
import type { OptionDescriptions } from '../../packages/cli/src/command.ts';
import { ENTRIES } from '../../packages/cli/src/command-table.ts';
import { EXIT } from '../../packages/cli/src/exit-code.ts';
import { PROTECTIONS } from '../../packages/cli/src/host/protection.ts';
import { CHECK_EXIT } from '../../packages/cli/src/terminal/monitoring-plugin.ts';
import { TIMING_PROFILES } from '../../packages/config/src/model/timing-keys.ts';
import type { SchemaNode } from '../../packages/config/src/schema/schema-vocabulary.ts';
import { EVENT_KINDS } from '../../packages/contract/src/event-kinds.ts';
import { ROLES } from '../../packages/contract/src/index.ts';
import { PROBLEM_KINDS } from '../../packages/contract/src/problem-kinds.ts';
import { PROGRAMS } from '../../packages/crm/src/agent-programs/answer-program.ts';
import { PROGRAM_EXIT } from '../../packages/crm/src/agent-programs/exit-codes.ts';
import { readCommandLine } from '../../packages/daemon/src/command-line.ts';
import { NYX_HANDLER } from '../../packages/daemon/src/handover/drbd-edits.ts';
import { WITNESS_PORT } from '../../packages/daemon/src/witness-mode.ts';
import { FINDING_KINDS } from '../../packages/doctor/src/core/findings.ts';
import { alertVariables, webhookBodies } from './alerts.ts';
import { CONFIGURATION_SCHEMA, configurationDefaults } from './configuration.ts';

type Table<Row> = Readonly<Record<string, Row>>;

export interface Interfaces {
  readonly api: OpenApiDocument;
  readonly commands: Table<{ readonly kind: string; readonly usage: string; readonly options: OptionDescriptions }>;
  readonly globalOptions: OptionDescriptions;
  /** The words that an option or argument accepts. */
  readonly optionValues: Table<readonly string[]>;
  readonly exitCodes: Table<Table<number>>;
  readonly metrics: Table<{ readonly type: string; readonly labels: readonly string[]; readonly help: string }>;
  /** The HTTP status of each error code. */
  readonly errors: Table<number>;
  readonly eventKinds: readonly string[];
  readonly problemKinds: readonly string[];
  readonly findings: readonly string[];
  readonly configuration: SchemaNode;
  readonly defaults: Table<unknown>;
  readonly webhookBodies: readonly Table<unknown>[];
  readonly alertVariables: Table<readonly string[]>;
  readonly agentPrograms: readonly string[];
  readonly hostNames: Table<readonly string[]>;
}

function hostNames(): Interfaces['hostNames'] {
  const deploy = join(import.meta.dirname, '../../deploy');
  const { configurationFile, secretsDirectory } = readCommandLine([]);
  return {
    package: readFileSync(join(deploy, 'debian/control'), 'utf8').match(/(?<=^Package: ).*/gm) ?? [],
    unit: globSync('*.{service,target}', { cwd: deploy }).sort(),
    path: [configurationFile, secretsDirectory, NYX_HANDLER],
    'witness port': [String(WITNESS_PORT)],
  };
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
    optionValues: {
      'setup --protection': Object.keys(PROTECTIONS),
      'setup --timing': TIMING_PROFILES,
      ROLE: ROLES,
    },
    exitCodes: { nyxctl: EXIT, 'status --check': CHECK_EXIT, 'agent-program': PROGRAM_EXIT },
    metrics: metricsIn(metrics.body),
    errors: Object.fromEntries(Object.keys(ERROR_CATALOGUE).map((code) => [code, statusOfCode(code as NyxErrorCode)])),
    eventKinds: Object.keys(EVENT_KINDS),
    problemKinds: PROBLEM_KINDS,
    findings: Object.keys(FINDING_KINDS),
    configuration: CONFIGURATION_SCHEMA,
    defaults: configurationDefaults(),
    webhookBodies: webhookBodies(),
    alertVariables: alertVariables(),
    agentPrograms: [...PROGRAMS.keys()],
    hostNames: hostNames(),
  };
}

/** Returns each operation with its route, such as `GET /metrics`. */
export const operationsOf = ({ paths }: OpenApiDocument): readonly (Operation & { readonly route: string })[] =>
  Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({ route: `${method.toUpperCase()} ${path}`, ...operation })),
  );
