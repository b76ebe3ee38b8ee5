/**
 * Reads the metadata of every fence agent in Debian 12 and 13, and checks what Nyx derives from it. The agents run in a
 * namespace without a network, and only with the action `metadata`.
 */

import { NyxError } from '@nyx/foundation';
import { beforeAll, describe, expect, it } from 'vitest';
import type { AgentMetadata } from '../../../packages/agents/src/core/agent-metadata.ts';
import { defaultsOf, effectiveAction, fenceInput } from '../../../packages/agents/src/core/fence-protocol.ts';
import { parseAgentMetadata } from '../../../packages/agents/src/core/parse-metadata.ts';
import { type FenceDevice, ORDER_TIME_PARAMETERS, orderTimeOf } from '../../../packages/config/src/index.ts';
import { requireCommand } from '../../../tools/lab/system-command.ts';
import { debianRoot } from '../host-site.ts';
import { skipReasonForHosts } from '../support/installed-hosts.ts';
import { BUILD_DEADLINE_MS } from '../support/nyx-package.ts';
import { canMakeNodes } from '../support/permission.ts';

/** Prints each agent's name and metadata after a form feed. fence_ack_manual is a tool for operators, and has none. */
const READ_ALL = `for agent in /usr/sbin/fence_*; do
  [ "\${agent##*/}" != fence_ack_manual ] || continue
  printf '\\f%s\\n' "\${agent##*/}"; echo action=metadata | "$agent" 2>/dev/null || true
done`;

/** The parameters that concern time, and that no turn allows for. A new one must be added here or to the turns. */
const NOT_IN_TURNS = {
  'they limit the wait for a device that has stopped answering':
    /^(login_timeout|shell_timeout|ipmitool_timeout|apitimeout|connect_timeout|read_timeout|retrysleep|(connect_|read_)?retries)$/,
  'they end the wait for the device earlier': /^(warntimeout|errortimeout)$/,
  'it applies only to `on`': /^retry_on$/,
  'power_timeout limits all pings together': /^ping_(interval|timeout)$/,
};

const secondsOf = (metadata: AgentMetadata): readonly number[] => {
  const device = { agent: metadata.name, targets: ['alpha'], plugs: {}, parameters: {}, timeoutMs: 60_000 };
  const { delayMs, limitMs } = orderTimeOf(device as unknown as FenceDevice, defaultsOf(metadata));
  return [delayMs / 1000, limitMs / 1000];
};

describe.skipIf(!canMakeNodes || skipReasonForHosts() !== null).each(['bookworm', 'trixie'])(
  'in Debian %s',
  (release) => {
    const agents = new Map<string, AgentMetadata>();
    const unreadable: string[] = [];

    beforeAll(async () => {
      const root = await debianRoot(release, 'clients');
      const printed = await requireCommand('unshare', ['--net', `--root=${root}`, 'sh', '-c', READ_ALL]);
      for (const [, agent = '', xml = ''] of printed.matchAll(/\f(.*)\n([^\f]*)/g)) {
        const metadata = parseAgentMetadata(agent, xml);
        if (metadata instanceof NyxError) unreadable.push(agent);
        else agents.set(agent, metadata);
      }
    }, BUILD_DEADLINE_MS);

    it('the metadata of every fence agent is readable', () => {
      expect(unreadable).toEqual([]);
      expect(agents.size).toBeGreaterThan(80);
    });

    it('every parameter about time is part of a turn, or known not to delay an order', () => {
      const unknown = [...agents].flatMap(([agent, { parameters }]) =>
        parameters
          .map(({ name, type }) => ({ name: name.replaceAll('-', '_'), type }))
          .filter(({ name, type }) => type === 'duration' || /time|wait|delay|sleep|retr|interval/.test(name))
          .filter(({ name }) => !ORDER_TIME_PARAMETERS.some((each) => each === name))
          .filter(({ name }) => !Object.values(NOT_IN_TURNS).some((names) => names.test(name)))
          .map(({ name }) => `${agent} ${name}`),
      );
      expect(unknown).toEqual([]);
    });

    it("a turn allows for each agent's delay and power_timeout, and fence_ipmilan's for no more than 20 s", () => {
      for (const [agent, metadata] of agents) {
        const { delay, power_timeout } = defaultsOf(metadata);
        const [delayS = 0, limitS = 0] = secondsOf(metadata);
        expect(delayS, agent).toBeGreaterThanOrEqual(Number(delay ?? 0));
        expect(limitS, agent).toBeGreaterThanOrEqual(Number(power_timeout ?? 20));
      }
      const times = ['ipmilan', 'aws', 'azure_arm'].flatMap((name) => agents.get(`fence_${name}`) ?? []).map(secondsOf);
      expect(times).toEqual([
        [0, 20],
        [0, 60],
        [0, 150],
      ]);
    });

    it('a test asks each agent for a query that it has', () => {
      for (const [agent, metadata] of agents) {
        const action = effectiveAction('status', metadata);
        expect(['status', 'monitor'], agent).toContain(action);
        expect(
          metadata.actions.map(({ name }) => name),
          agent,
        ).toContain(action);
      }
    });

    it('each agent gets its target, and no other parameter that it lacks', () => {
      for (const [agent, metadata] of agents) {
        const request = {
          operationId: '',
          device: '',
          agent,
          action: 'off',
          target: 'alpha',
          parameters: {},
          timeoutMs: 60_000,
        } as const;
        const input = fenceInput(request, metadata);
        const lines = ('text' in input ? input.text : '')
          .trim()
          .split('\n')
          .map((line) => line.split('='));
        const selectors = lines.filter(([, value]) => value === 'alpha').map(([name]) => name);
        const lacking = lines.map(([name = '']) => name).filter((name) => !(name in defaultsOf(metadata)));
        expect(selectors, agent).not.toEqual([]);
        expect(lacking, agent).toEqual(selectors.every((name) => lacking.includes(name ?? '')) ? ['nodename'] : []);
      }
    });
  },
);
