/** Administrators copy the Ansible role and the monitoring files, and keep them across upgrades. They need stable interfaces. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as stable from '@nyx/foundation/stable-interfaces';
import { expect, it } from 'vitest';
import { ALERT_EVENTS } from '../../packages/config/src/model/alert-events.ts';
import { readInterfaces } from './interfaces.ts';

const { api } = await readInterfaces();
const textOf = (pattern: string): string =>
  globSync(join(import.meta.dirname, '../../deploy', pattern))
    .map((path) => readFileSync(path, 'utf8'))
    .join('\n');
const ansible = textOf('ansible/**/*.{yml,j2}');
const monitoring = textOf('monitoring/*');

function expectAmong(used: readonly string[] | null, allowed: readonly string[]): void {
  expect(used?.length).toBeGreaterThan(0);
  expect(used?.filter((name) => !allowed.includes(name))).toEqual([]);
}

it('the Ansible role runs only stable commands with stable options', () => {
  const definitionOf = (name: string): string => new RegExp(`${name}: (?:>-\n)?(.*)`).exec(ansible)?.[1] ?? name;
  const lines = (ansible.match(/(?<=\/usr\/sbin\/nyxctl).*/g) ?? [])
    .flatMap((line) => ['$1', '$2'].map((branch) => line.replace(/\{\{ (\S+) if \w+ else (\S+) \}\}/, branch)))
    .map((line) =>
      line
        .replace(/nyx_(apply|node_options)/, definitionOf)
        .replaceAll(/[',]/g, '')
        .trim(),
    );
  expect(lines.length).toBeGreaterThan(0);
  for (const line of lines) {
    const [, command] =
      Object.entries(stable.STABLE_COMMANDS).find(([name]) => `${line} `.startsWith(`${name} `)) ?? [];
    expect(command, line).toBeDefined();
    for (const option of line.match(/(?<=--)[\w-]+/g) ?? [])
      expect([...stable.STABLE_GLOBAL_OPTIONS, ...(command?.options ?? [])], line).toContain(option);
  }
});

it('the Ansible role matches only stable error codes', () => {
  expectAmong(ansible.match(/NYX_[A-Z_]+/g), stable.STABLE_ERRORS);
});

it.each([
  ['StatusView', 'status|nyx_before|nyx_baseline'],
  ['NodeStatus', 'node|own'],
  ['ResourceStatus', 'resource'],
  ['LinkStatus', 'link'],
  ['TakeoverGap', 'gap'],
  ['ReplicaStatus', 'replica'],
  ['FailureStatus', 'failure'],
])('the Ansible role reads only stable fields of a %s', (schema, variables) => {
  const fields = stable.STABLE_FIELDS[schema]?.map((path) => path.replace(/\..*/, '')) ?? [];
  expectAmong(ansible.match(new RegExp(`(?<=\\b(?:${variables})\\.)\\w+`, 'g')), fields);
});

it('the Ansible role names no field that is unstable everywhere, in a filter or a nested path', () => {
  const schemas = JSON.stringify(api.components.schemas);
  const names = ansible.match(/(?<=attr\('|attribute='|\)\.|\bstatus\.\w+\.)\w+/g) ?? [];
  expectAmong(
    names.filter((name) => schemas.includes(`"${name}":{`)),
    Object.values(stable.STABLE_FIELDS).flatMap((paths) => paths.flatMap((path) => path.split('.'))),
  );
});

it('the dashboard and the alert rules use only stable metrics and kinds', () => {
  expectAmong(monitoring.match(/\b(nyx|ha_cluster)_\w+/g), stable.STABLE_METRICS);
  expectAmong(monitoring.match(/(?<=kind=~?\\?"[\w|-]*)[\w-]+/g), stable.STABLE_PROBLEM_KINDS);
});

it('a stored configuration can select only stable kinds of events', () => {
  expectAmong(ALERT_EVENTS, stable.STABLE_EVENT_KINDS);
});
