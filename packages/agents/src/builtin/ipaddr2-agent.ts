/**
 * Does what `ocf:heartbeat:IPaddr2` does for a plain address, by that agent's parameters and exit codes: brings it up on an interface, tells the
 * network, and takes it away.
 *
 * What there is to see of it is the kernel's own list of addresses, so it goes on with what the script has started, and the script with this. It
 * looks for a host that has the address before it takes it, and says so if there is one. Like the script it leaves an address of IPv4 to that host only
 * where `run_arping` is on: a node that was cut off from its disk, and runs on, still answers for what another has taken over.
 *
 * The plain state for a start is an interface that exists, is up and is not InfiniBand. A stop stays built in when the interface is down, because
 * the script then cannot find the address and leaves it.
 */
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { ensureDirectory, fileStatus } from '../io/host-files.ts';
import { holderOf } from './address-holder.ts';
import {
  type BuiltinAgent,
  type BuiltinAnswer,
  type BuiltinCall,
  type HostPrograms,
  NotPlain,
  ocfAnswer,
} from './builtin-agent.ts';
import { type AddressPlace, addressPlace, isInfiniband, isInterface, isThere, isUp } from './network-place.ts';

const SUCCESS = ocfAnswer(OCF_EXIT.success);
const ANNOUNCEMENTS = { count: '5', intervalMs: '200' };
/** Where the package of the agents has the programs that announce addresses. */
const ANNOUNCER_DIRECTORIES = ['/usr/libexec/heartbeat', '/usr/lib/heartbeat'];
/** The script ends announcements that are still under way by files of this directory. */
const SCRIPT_STATE = '/run/resource-agents';

const isOn = (value: string | undefined): boolean => /^(?:true|yes|1|on)$/i.test(value ?? '');

/** The program that announces the address, or `null` if this host has none. */
async function announcerOf(address: string): Promise<string | null> {
  for (const directory of ANNOUNCER_DIRECTORIES) {
    const program = `${directory}/${address.includes(':') ? 'send_ua' : 'send_arp'}`;
    if (await fileStatus(program)) return program;
  }
  return null;
}

/** Starts to tell the neighbours who has the address now, again and again for a second. */
function announce(
  program: string,
  { address, interfaceName, prefixLength }: AddressPlace,
  { parameters, programs }: BuiltinCall,
): void {
  const { arp_interval: interval = ANNOUNCEMENTS.intervalMs, arp_count: count = ANNOUNCEMENTS.count } = parameters;
  if (address.includes(':')) {
    programs.leave(program, '-i', interval, '-c', count, address, String(prefixLength), interfaceName);
    return;
  }
  const times = ['-i', interval, '-r', count, '-p', `${SCRIPT_STATE}/send_arp-${address}`];
  programs.leave(program, ...times, interfaceName, address, 'auto', 'not_used', 'not_used');
}

/** The words of `ip address add` behind its name. */
function addition(
  { address, interfaceName, prefixLength }: AddressPlace,
  { parameters }: BuiltinCall,
): readonly string[] {
  const { broadcast = '', iflabel = '', preferred_lft: lifetime = '' } = parameters;
  const isIpv6 = address.includes(':');
  return [
    `${address}/${prefixLength}`,
    ...['dev', interfaceName],
    ...(broadcast === '' || isIpv6 ? [] : ['broadcast', broadcast]),
    ...(iflabel === '' || isIpv6 ? [] : ['label', `${interfaceName}:${iflabel}`]),
    ...(lifetime === '' || !isIpv6 ? [] : ['preferred_lft', lifetime]),
    // It was looked for already, and the kernel would hold the address back for a second or more to do it again.
    ...(isIpv6 ? ['nodad'] : []),
    ...(isOn(parameters.noprefixroute) ? ['noprefixroute'] : []),
  ];
}

/** Whether another host is looked for: by default, and not where the parameter for its family speaks against it. */
const looksForHolder = ({ ip = '', nodad, run_arping: arping = '' }: Readonly<Record<string, string>>): boolean =>
  ip.includes(':') ? !isOn(nodad) : arping === '' || isOn(arping);

async function start(call: BuiltinCall): Promise<BuiltinAnswer> {
  const { parameters, programs } = call;
  const { nic = '', ip = '' } = parameters;
  if (nic !== '' && !isInterface(nic)) throw new NotPlain(`this host has no interface ${nic}`);
  const place = addressPlace(parameters);
  if (place === null) throw new NotPlain(`no network of this host has ${ip} in it`);
  if (await isThere(place, programs)) return SUCCESS;
  const { address, interfaceName } = place;
  if (!isUp(interfaceName)) throw new NotPlain(`the interface ${interfaceName} is down`);
  if (isInfiniband(interfaceName)) throw new NotPlain(`${interfaceName} is an InfiniBand interface`);
  const yields = address.includes(':') || isOn(parameters.run_arping);
  // These calls can hand over, so they come first: the script does not announce an address that exists already.
  await ensureDirectory(SCRIPT_STATE);
  const announcer = await announcerOf(address);
  const holder = looksForHolder(parameters) ? await holderOf(place, call, yields) : null;
  const conflict = holder === null ? '' : `another host has ${address}: ${holder} on ${interfaceName}`;
  if (conflict !== '' && yields) return ocfAnswer(OCF_EXIT.genericError, conflict);
  const added = await programs.run('ip', 'address', 'add', ...addition(place, call));
  if (added.exitCode !== 0) throw new NotPlain(added.complaint);
  if (announcer !== null) announce(announcer, place, call);
  const silence = announcer === null ? 'the network was not told of it: this host has no send_arp or send_ua' : '';
  return ocfAnswer(OCF_EXIT.success, [conflict, silence].filter((each) => each !== '').join('; '));
}

async function stop({ parameters, programs }: BuiltinCall): Promise<BuiltinAnswer> {
  // Whoever still hears of the address from here would not find the host that has it next.
  for (const { pid } of programs.left()) {
    try {
      process.kill(pid, 'SIGKILL');
    } catch {
      // It has just ended.
    }
  }
  await programs.endLeft();
  const { ip = '' } = parameters;
  const place = addressPlace(parameters);
  if (place !== null) return (await isThere(place, programs)) ? remove(place, programs) : SUCCESS;
  // The network is gone, as that of an interface that is down; the address would come back with it.
  const shown = await programs.run('ip', '-oneline', 'address', 'show', 'to', ip);
  for (const [, on = '', , cidr = ''] of shown.stdout.split('\n').map((line) => line.split(/\s+/))) {
    if (on === '' || (parameters.nic && parameters.nic !== on)) continue;
    const removed = await remove(
      { address: ip, interfaceName: on, prefixLength: Number(cidr.split('/')[1]) },
      programs,
    );
    if (removed !== SUCCESS) return removed;
  }
  return SUCCESS;
}

async function remove(
  { address, interfaceName, prefixLength }: AddressPlace,
  programs: HostPrograms,
): Promise<BuiltinAnswer> {
  const what = [`${address}/${prefixLength}`, 'dev', interfaceName];
  const { exitCode, complaint } = await programs.run('ip', 'address', 'delete', ...what);
  return exitCode === 0 ? SUCCESS : ocfAnswer(OCF_EXIT.genericError, complaint);
}

export const ipaddr2Agent: BuiltinAgent = {
  async run(call) {
    if (call.action === 'start') return start(call);
    if (call.action === 'stop') return stop(call);
    const place = addressPlace(call.parameters);
    return place !== null && (await isThere(place, call.programs)) ? SUCCESS : ocfAnswer(OCF_EXIT.notRunning);
  },
};
