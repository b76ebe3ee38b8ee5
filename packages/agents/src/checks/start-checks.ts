/** The checks of a unit, a mount point and an interface. Each throws a {@link CheckFailure} if the start would fail. */
import { t } from '@nyx/foundation';
import type { CheckedResource } from '../contract.ts';
import { directoryOf, exclusiveDeviceOf } from '../core/filesystem-parameters.ts';
import type { UnitNeeds } from '../core/unit-needs.ts';
import { unusable } from '../core/unit-state.ts';
import { isMounted } from '../host/mount-table.ts';
import { fileStatus } from './check-files.ts';
import { CheckFailure, type Inspection } from './inspection.ts';
import { serverOfUnit, testServer } from './web-servers.ts';

/** A directory server that does not answer makes the lookup time out, which is no failure. */
async function requireNames(host: Inspection, { users, groups }: UnitNeeds): Promise<void> {
  for (const name of users)
    if (!(await host.run('getent', 'passwd', '--', name)).isSuccess)
      throw new CheckFailure(t`the user ${name} does not exist`);
  for (const name of groups)
    if (!(await host.run('getent', 'group', '--', name)).isSuccess)
      throw new CheckFailure(t`the group ${name} does not exist`);
}

export async function checkUnit(host: Inspection, needs: UnitNeeds): Promise<void> {
  const { state, commands, paths } = needs;
  const unloadable = unusable(state.id, state);
  if (unloadable !== null) throw new CheckFailure(unloadable);
  if (needs.hasOwnRoot) {
    host.omission = t`${state.id} has its own root directory`;
    return;
  }
  await requireNames(host, needs);
  for (const path of needs.preparedPaths) await host.expectAtStart(path);
  for (const program of new Set(commands.flatMap(([first = []]) => first))) await host.requireProgram(program);
  for (const path of paths) await host.requirePath(path);
  const server = serverOfUnit(state.id, commands);
  if (server) await testServer(host, server, false);
}

/** The agent creates a mount point that is missing. Network file systems are mounted by a helper program. */
export async function checkMount(host: Inspection, { parameters, mayBeProvided }: CheckedResource): Promise<void> {
  const { device = '', fstype = '', options = '' } = parameters;
  const directory = directoryOf(parameters);
  const isBind = /(?:^|,)r?bind(?:,|$)/.test(options);
  if (isMounted(directory)) throw new CheckFailure(t`something is mounted at ${directory} already`);
  const isFile = async (path: string): Promise<boolean> => (await fileStatus(path))?.isDirectory() === false;
  if ((await isFile(directory)) && !(isBind && ((await host.isElsewhere(device)) || (await isFile(device)))))
    throw new CheckFailure(t`the mount point ${directory} is not a directory`);
  if (/^(?:nfs4?|cifs|glusterfs)$/.test(fstype)) await host.requireProgram(`mount.${fstype}`);
  const source = isBind ? device : exclusiveDeviceOf(parameters);
  // DRBD's own resource watches its device, whose links exist only on a primary.
  if (source && !mayBeProvided && !source.includes('drbd')) await host.requirePath(source);
}

export async function checkInterface(host: Inspection, { parameters, mayBeProvided }: CheckedResource): Promise<void> {
  const { ip = '', nic = '' } = parameters;
  const [name = ''] = nic.split(':', 1);
  const { isSuccess, stdout } = await (name === ''
    ? host.run('ip', '-o', 'route', 'show', 'to', 'match', ip)
    : host.run('ip', '-o', 'link', 'show', 'dev', name));
  // Without `nic`, the agent takes the interface of a route without a gateway.
  const isAttached = stdout.split('\n').some((route) => route !== '' && !route.includes(' via '));
  // `ip route` lists neither loopback nor, by default, IPv6.
  if (name === '' ? !isSuccess || isAttached || /^127\.|:/.test(ip) : isSuccess) return;
  if (mayBeProvided || parameters.network_namespace) host.omission = t`another resource may create its interface`;
  else if (name === '') throw new CheckFailure(t`no interface is in the network of ${ip}`);
  else throw new CheckFailure(t`the interface ${name} does not exist`);
}
