/** Asks the installed `crm_simulate` which operations Pacemaker would run for a CIB, and what their agents would get. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseXml, readCib, type XmlElement } from '@nyx/scheduler';
import { idsWithin } from '../src/names.ts';

export const hasCrmSimulate = spawnSync('crm_simulate', ['--version']).status === 0;

export interface PacemakerOperation {
  /** The primitive's ID, without an instance number. */
  readonly resource: string;
  readonly node: string;
  readonly name: string;
  readonly parameters: Readonly<Record<string, string>>;
  /** The variables `CRM_meta_*`, without that prefix. */
  readonly meta: Readonly<Record<string, string>>;
}

export interface Transition {
  readonly before: string;
  readonly operations: readonly PacemakerOperation[];
  readonly after: string;
  readonly isColdStart?: true;
}

/**
 * Returns three transitions, which together have every operation: the one for the CIB's own status, a cold start with
 * promotions, and the shutdown after it. A transition is missing if this version of Pacemaker refuses its input.
 */
export function transitionsOf(cib: string, nowMs: number): readonly Transition[] {
  const start = simulate(beforeColdStart(cib, nowMs), nowMs);
  const shutdown =
    start && simulate(start.after.replaceAll('name="shutdown" value="0"', 'name="shutdown" value="1"'), nowMs);
  const own = cib.includes('<lrm_rsc_op') ? simulate(cib, nowMs) : null;
  return [own, start && { ...start, isColdStart: true as const }, shutdown].flatMap((each) => each ?? []);
}

function beforeColdStart(cib: string, nowMs: number): string {
  const { nodes, resources } = readCib(cib, { nowMs, omitsUnsupported: true });
  const cloned = resources.filter(({ kind }) => kind === 'clone').flatMap(idsWithin);
  const states = nodes.map(({ id, name }, index) => {
    const pair = (key: string, value: number) => `<nvpair id="cold-${index}-${key}" name="${key}" value="${value}"/>`;
    return `<node_state id="${id}" uname="${name}" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="${id}"><instance_attributes id="cold-${index}">${pair('shutdown', 0)}
      ${cloned.map((each) => pair(`master-${each}`, 100 + index)).join('')}</instance_attributes></transient_attributes></node_state>`;
  });
  const configuration = cib.slice(0, cib.indexOf('</configuration>')).replace(/ have-quorum="\w*"/, '');
  return `${configuration.replace('<cib', '<cib have-quorum="1"')}</configuration><status>${states.join('')}</status></cib>`;
}

/** Lets Pacemaker 2.1 read the CIB of a later version. */
const forAnyVersion = (cib: string): string =>
  cib
    .replace(
      /<cib[^>]*/,
      (root) => `${root.replaceAll(/ (validate-with|crm_feature_set)="[^"]*"/g, '')} validate-with="none"`,
    )
    .replaceAll('name="fencing-enabled"', 'name="stonith-enabled"');

function simulate(before: string, nowMs: number): Transition | null {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-graph-'));
  const time = `--set-datetime=${new Date(nowMs).toISOString().slice(0, 19)}`;
  try {
    const { status } = spawnSync('crm_simulate', ['-pSQ', time, '--save-graph=graph', '--save-output=after'], {
      input: forAnyVersion(before),
      cwd: directory,
      env: { PATH: process.env.PATH, TZ: 'UTC', CIB_shadow_dir: directory },
      stdio: ['pipe', 'ignore', 'ignore'],
    });
    if (status !== 0) return null;
    const read = (name: string): string => readFileSync(join(directory, name), 'utf8');
    return { before, operations: operationsIn(parseXml(read('graph'))), after: read('after') };
  } finally {
    rmSync(directory, { recursive: true });
  }
}

function operationsIn({ name, attributes, children }: XmlElement): readonly PacemakerOperation[] {
  if (name !== 'rsc_op') return children.flatMap(operationsIn);
  const [primitive, variables] = children;
  if (!primitive || !variables) return [];
  const { crm_feature_set: _, ...all } = variables.attributes;
  const { meta = [], parameters = [] } = Object.groupBy(Object.entries(all), ([key]) =>
    key.startsWith('CRM_meta_') ? 'meta' : 'parameters',
  );
  return [
    {
      resource: (primitive.attributes.id ?? '').replace(/:\d+$/, ''),
      node: attributes.on_node ?? '',
      name: attributes.operation ?? '',
      parameters: Object.fromEntries(parameters),
      meta: Object.fromEntries(meta.map(([key, value]) => [key.slice('CRM_meta_'.length), value])),
    },
  ];
}
