import type { StatusView } from '@nyx/contract';
import { describe, expect, it } from 'vitest';
import { nodesConfiguration } from '../../../tools/lab/cluster-files.ts';
import type { ClusterSession } from '../../../tools/lab/cluster-session.ts';
import { DEADLINE_MS, useCluster } from '../support/lab-fixture.ts';
import { canRunSoftware } from '../support/permission.ts';
import { applyResources, runOn } from '../support/recipes.ts';

const DUMMY = '/usr/lib/ocf/resource.d/heartbeat/Dummy';

const resourceOf = (status: StatusView, id: string) => status.resources.find((each) => each.id === id);

const untilOnAll = (session: ClusterSession, id: string): Promise<StatusView> =>
  session.untilStatus(`${id} on all nodes`, DEADLINE_MS, (status) => {
    const { length } = resourceOf(status, id)?.instances ?? [];
    return status.settled && length === session.nodes.length;
  });

describe.skipIf(!canRunSoftware)('clones with unmodified agents on three nodes', () => {
  const configuration = nodesConfiguration({ nodes: 3, fencingTakesSeconds: 0 });
  const cluster = useCluster({ nodes: 3, configuration }, (session) =>
    session.untilStatus('all nodes online', DEADLINE_MS, ({ nodes }) => nodes.every(({ state }) => state === 'online')),
  );

  it('a call that Nyx refuses is in the log and in the failure, although the agent discards the message', async () => {
    const session = cluster();
    const install = `printf '%s\\n' '#!/bin/sh' '[ $1 != start ] || crm_resource --fail 2>/dev/null || exit 1' 'exec /srv/Dummy $1' >/srv/caller
      chmod +x /srv/caller
      cp ${DUMMY} /srv/Dummy
      mount --bind /srv/caller ${DUMMY}`;
    for (const node of session.nodes) await runOn(session, node, install);
    await applyResources(session, 'resources:\n  caller: { agent: ocf:heartbeat:Dummy }\n');
    const refusal = 'crm_resource: Nyx does not support --fail';
    const [node = ''] = session.nodes;
    await session.untilStatus('a failure that names the call', DEADLINE_MS, ({ failures }) =>
      failures.some(({ reason }) => reason.includes(refusal)),
    );
    expect(await runOn(session, node, 'nyxctl status')).toContain('--fail');
    expect(await runOn(session, node, 'nyxctl logs caller')).toContain(`of caller: ${refusal}`);
  });

  it("clone instances get pre and post notifications with all of Pacemaker's environment variables", async () => {
    const session = cluster();
    const api = session.lab.api('nyx-primary');
    const settled = { timeoutMs: DEADLINE_MS };
    for (const node of session.nodes) await runOn(session, node, RECORDER);
    await applyResources(session, STATEFUL);
    const promoted = ({ resources }: StatusView): string | undefined =>
      resources.flatMap(({ instances }) => instances ?? []).find(({ role }) => role === 'Promoted')?.node;
    const first =
      promoted(await session.untilStatus('a promoted instance', DEADLINE_MS, (each) => !!promoted(each))) ?? '';
    const [second = '', third = ''] = session.nodes.filter((node) => node !== first);
    await api.move('data', second, settled);
    await api.standby([first], false, settled);
    await api.unstandby([first], settled);
    await untilOnAll(session, 'data');

    const all = [first, second, third];
    /**
     * For each operation, the lists of clone instances (active, promoted, ...) that its notification must contain. They
     * reflect the state at the start of the transition.
     */
    const expected: Readonly<Record<string, Lists>> = {
      promote: { promote: [first], active: all, unpromoted: all },
      demote: { demote: [first], promote: [second], active: all, promoted: [first], unpromoted: [second, third] },
      stop: { stop: [first], active: all, promoted: [second], unpromoted: [first, third], available: [second, third] },
      start: { start: [first], active: [second, third], promoted: [second], unpromoted: [third], inactive: [first] },
    };
    const told = await notificationsOn(session, third);
    for (const type of ['pre', 'post']) {
      for (const [operation, lists] of Object.entries(expected)) {
        expect(told).toContainEqual({ ...environmentOf(lists, all), type, operation });
      }
    }
  });
});

const STATEFUL = `resources:
  data:
    promotable: { notify: true }
    primitive: { agent: ocf:heartbeat:Stateful, operations: { monitor: [] } }
`;

/**
 * Wraps the Stateful agent, which has no notify action, in a script that records the environment of each notification.
 */
const RECORDER = `mkdir -p /srv/told
cp /usr/lib/ocf/resource.d/heartbeat/Stateful /srv/Stateful
cat >/srv/recorder <<'END'
#!/bin/sh
[ "$1" = notify ] || exec /srv/Stateful "$@"
env >"/srv/told/$(date +%s%N)"
END
chmod +x /srv/recorder
mount --bind /srv/recorder /usr/lib/ocf/resource.d/heartbeat/Stateful`;

type Environment = Readonly<Record<string, string>>;

const LISTS = ['start', 'stop', 'promote', 'demote', 'active', 'promoted', 'unpromoted'] as const;
const words = (text = ''): readonly string[] => text.split(' ').filter((word) => word !== '');
const listOf = (nodes: readonly string[]): string => nodes.toSorted().join(' ') || ' ';

/**
 * Returns the notifications that the agent on a node received. Variable names lose their common prefix, and instance
 * ids are replaced with node names.
 */
async function notificationsOn(session: ClusterSession, node: string): Promise<readonly Environment[]> {
  const files = await runOn(session, node, 'for file in /srv/told/*; do cat "$file"; echo "-- end"; done');
  return files.split('-- end').map((text) => {
    const variables: Environment = Object.fromEntries(
      [...text.matchAll(/^OCF_RESKEY_CRM_meta_notify_(\w+)=(.*)$/gm)].map(([, name, value]) => [name, value]),
    );
    // Instance numbers are arbitrary, so compare instances by the node that they run on.
    const nodes = new Map(
      LISTS.flatMap((list) => {
        const places = words(variables[`${list}_uname`]);
        return words(variables[`${list}_resource`]).map((instance, index) => [instance, places[index] ?? ''] as const);
      }),
    );
    const byNode = (value: string): string => listOf(words(value).map((word) => nodes.get(word) ?? word));
    return Object.fromEntries(Object.entries(variables).map(([name, value]) => [name, value && byNode(value)]));
  });
}

type Lists = Partial<Record<(typeof LISTS)[number] | 'inactive' | 'available', readonly string[]>>;

/**
 * Builds the notification variables as Pacemaker sets them: an empty list is one space, and the promoted and unpromoted
 * lists also have their legacy names.
 */
function environmentOf({ available, inactive = [], ...lists }: Lists, all: readonly string[]): Environment {
  const former: Environment = { promoted: 'master', unpromoted: 'slave' };
  const variables = LISTS.flatMap((name) =>
    [name, former[name] ?? name].flatMap((written) =>
      ['resource', 'uname'].map((kind) => [`${written}_${kind}`, listOf(lists[name] ?? [])]),
    ),
  );
  return {
    ...Object.fromEntries(variables),
    inactive_resource: listOf(inactive),
    available_uname: listOf(available ?? all),
    all_uname: listOf(all),
  };
}
