/** Recognizes resources that stop working when Corosync is stopped, which is the last step of a migration. */
import { basename } from 'node:path';
import type { PrimitiveModel } from '@nyx/scheduler';

/** Agents, units and init scripts that run the distributed lock manager or use it. */
const LOCK_MANAGER_AGENT =
  /^(controld|dlm([-_]controld)?|(lvm2-)?(lvmlockd|lvmlocks|lvmlocking|clvmd?|cmirrord)|lvm2-cluster-activation|o2cb|ocfs2|gfs2?|evmsd|evmsscc)$/i;
const COROSYNC_SERVICE = /^(sbd|cman|pacemaker|corosync(-qdevice|-notifyd)?)$/i;

/** Parameter values that make a general-purpose agent depend on the lock manager. */
const LOCK_MANAGER_PARAMETERS: readonly (readonly [name: string, value: RegExp])[] = [
  ['fstype', /^(gfs2?|ocfs2)$/i],
  ['vg_access_mode', /^(lvmlockd|clvmd)$/i],
];

/** Returns why the resource needs Corosync, or `null` if it does not. The agent's class and provider are ignored. */
export function corosyncDependency({ agent, parameters, conditionalParameters = [] }: PrimitiveModel): string | null {
  const type = basename(agent.type).replace(/(@.*)?\.service$|\.pcmk$/, '');
  if (COROSYNC_SERVICE.test(type)) return `${type} runs only with Corosync, which Nyx replaces. Remove the resource`;
  const used = [parameters, ...conditionalParameters.map((block) => block.parameters)].flatMap((values) =>
    LOCK_MANAGER_PARAMETERS.flatMap(([name, value]) => value.exec(values[name] ?? '')?.[0] ?? []),
  );
  const user = LOCK_MANAGER_AGENT.test(type) ? type : used[0];
  return user === undefined
    ? null
    : `${user} depends on cluster locking (DLM) and therefore on Corosync, which Nyx replaces. Use storage that one node activates at a time, or stay with Pacemaker`;
}
