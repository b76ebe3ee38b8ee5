/** Extracts the calls of Pacemaker's programs from every agent that Debian installs, and runs them against Nyx's programs. */
import { spawnSync } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { readConfiguration } from '@nyx/config';
import { assert } from '@nyx/foundation';
import { modelPredictor, simulate } from '@nyx/scheduler';
import { describe, expect, it } from 'vitest';
import { answerProgram } from '../../src/agent-programs/answer-program.ts';
import type { ProgramCluster } from '../../src/agent-programs/program-call.ts';
import { assumedModel } from '../../src/scheduling/assumed-model.ts';
import { document } from '../core/two-nodes.ts';
import { extractCalls, namesProgram, type SourceCall } from './extract-calls.ts';

const PACKAGES = ['resource-agents', 'resource-agents-paf', 'pacemaker-resource-agents', 'drbd-utils'];
const listing = spawnSync('dpkg-query', ['--listfiles', ...PACKAGES], { encoding: 'utf8' });
const IS_INSTALLED = listing.status === 0;
const IS_DEBIAN_12 = IS_INSTALLED && readFileSync('/etc/os-release', 'utf8').includes('bookworm');

/** Every call that Nyx does not answer. `1` stands for a value that is known only at run time. */
const UNSUPPORTED: Readonly<Record<string, readonly string[]>> = {
  'heartbeat:azure-events': [
    'crm_attribute -t nodes -N 1 -n standby -v on --lifetime=forever',
    'crm_attribute -t nodes -N 1 -n standby -v off --lifetime=forever',
  ],
  'heartbeat:ClusterMon': ['crm_mon -p 1 -d -i 1 1 -h 1'],
  ...(IS_DEBIAN_12 ? { 'heartbeat:storage-mon': ['/usr/sbin/attrd_updater -n #health-web -U 1 -d 5s'] } : {}),
  'linbit:drbd-attr': ['crm_resource --fail --resource web'],
  'pacemaker:ClusterMon': ['crm_mon -p 1 -d -i 1 1 --output-as=html --output-to=1'],
};

/** Returns the text of each script in the packages, by `PROVIDER:TYPE`. The provider of a library is `lib`. */
function installedScripts(): ReadonlyMap<string, string> {
  const paths = listing.stdout
    .split('\n')
    .filter((path) => path.startsWith('/usr/lib/ocf/') && statSync(path).isFile());
  const nameOf = (path: string): string => path.replace(/^.*\/ocf\/(?:resource\.d\/([^/]+)|(lib))\/(?:.*\/)?/, '$1$2:');
  const texts = paths.map((path) => [nameOf(path), readFileSync(path, 'utf8')] as const);
  return new Map(texts.filter(([, text]) => !text.includes('\0')));
}

/** A cluster with the node ID 1 and the resource `web`, which accepts every change and carries none out. */
function acceptingCluster(): ProgramCluster {
  const read = readConfiguration(document(), 'nyx.yaml');
  assert(read.ok, 'the test configuration must be valid');
  const model = assumedModel(read.configuration, 0);
  const accept = async (): Promise<void> => {};
  return {
    self: { name: 'alpha', id: 1 },
    name: 'test',
    known: async () => ({ model, attributes: [] }),
    write: accept,
    submit: accept,
    submitWithRetry: accept,
    fence: accept,
    fencingRecords: () => [],
    plan: async () => simulate(modelPredictor(model), { assume: [], failures: [], fencingFails: [], run: false }),
  };
}

const lineOf = ({ program, words }: SourceCall): string => [program, ...words].join(' ');

describe.skipIf(!IS_INSTALLED)("the agents in Debian's packages", () => {
  const scripts = IS_INSTALLED ? installedScripts() : new Map<string, string>();
  const libraries = [...scripts].flatMap(([name, text]) => (name.startsWith('lib:') ? [text] : [])).join('\n');
  const callsOf = (name: string): readonly SourceCall[] => extractCalls(scripts.get(name) ?? '', libraries);

  it('make no call that Nyx does not answer, except the listed ones', async () => {
    const cluster = acceptingCluster();
    const unanswered: Record<string, string[]> = {};
    for (const [name, text] of scripts) {
      const calls = callsOf(name);
      // A library may only define the commands that its agents complete.
      if (namesProgram(text) && !name.startsWith('lib:')) expect(calls, `the calls of ${name}`).not.toEqual([]);
      for (const call of calls) {
        const { exitCode, stderr } = await answerProgram({ ...call, resource: 'web' }, cluster);
        if (exitCode !== 0 && !/is not set|nothing matches/.test(stderr))
          unanswered[name] = [...(unanswered[name] ?? []), lineOf(call)];
      }
    }
    expect(unanswered).toEqual(UNSUPPORTED);
  }, 60_000);

  it.each([
    ['a Perl variable', 'heartbeat:pgsqlms', 'crm_resource --resource web --meta --get-parameter notify'],
    ['a variable of a library', 'heartbeat:mysql', 'crm_attribute -N 1 -l reboot --name 1 -v 1'],
    ['a function of a library', 'heartbeat:Stateful', 'crm_master -l reboot -v 10'],
    ['a variable with options', 'heartbeat:pgsql', 'crm_mon -1 --output-as=xml'],
    ['a Python argument list', 'heartbeat:azure-events-az', 'crm_resource --list-operations -N 1'],
  ])('have calls that are found through %s', (_, name, line) => {
    expect(callsOf(name).map(lineOf)).toContain(line);
  });

  it('are in the reference if, and only if, they make an unsupported call', () => {
    const page = readFileSync(join(import.meta.dirname, '../../../../docs/reference/agent-programs.md'), 'utf8');
    const listed = [...page.matchAll(/^\| `ocf:([\w:-]+)`/gm)].map(([, name]) => name);
    expect(new Set(listed)).toEqual(new Set([...Object.keys(UNSUPPORTED), 'heartbeat:storage-mon']));
  });
});
