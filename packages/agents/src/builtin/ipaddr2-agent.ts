/**
 * Built-in version of `ocf:heartbeat:IPaddr2` for ordinary addresses, with the same parameters and exit codes. It adds
 * the address to an interface, announces it to the network, and removes it.
 *
 * The only state is the kernel's address list, so this agent and the script can each manage an address that the other
 * started. Before a start, the agent checks for a duplicate address and reports it. As in the script, an IPv4 duplicate
 * fails the start only if `run_arping` is on, because a node that was fenced from its disk keeps running and still
 * answers for the address.
 *
 * A start is handled here only if the interface exists and is not InfiniBand. `io/address-guard.ts` handles an interface
 * that is down, for this agent and the script alike.
 */

import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { ensureDirectory, fileStatus } from '../host/host-files.ts';
import { sendSignal } from '../host/process-identity.ts';
import { holderOf } from './address-holder.ts';
import {
  type BuiltinAgent,
  type BuiltinAnswer,
  type BuiltinCall,
  ocfAnswer,
  UnusualHostState,
} from './builtin-agent.ts';
import {
  type AddressPlace,
  addressPlace,
  hasAddress,
  isInfiniband,
  isInterface,
  requireLabel,
} from './network-place.ts';

const SUCCESS = ocfAnswer(OCF_EXIT.success);
const ANNOUNCEMENTS = { count: '5', intervalMs: '200' };
/** The directories where the resource-agents package installs `send_arp` and `send_ua`. */
const ANNOUNCER_DIRECTORIES = ['/usr/libexec/heartbeat', '/usr/lib/heartbeat'];
/** The OCF script uses pid files in this directory to kill address announcements that are still running. */
const SCRIPT_STATE = '/run/resource-agents';

const isOn = (value: string | undefined): boolean => /^(?:true|yes|1|on)$/i.test(value ?? '');

/** Returns the path of `send_arp` (IPv4) or `send_ua` (IPv6), or `null` if it is not installed. */
async function announcerOf(address: string): Promise<string | null> {
  for (const directory of ANNOUNCER_DIRECTORIES) {
    const program = `${directory}/${address.includes(':') ? 'send_ua' : 'send_arp'}`;
    if (await fileStatus(program)) return program;
  }
  return null;
}

/**
 * Starts announcing the address in the background (gratuitous ARP or neighbor advertisements), by default for one
 * second.
 */
function announce(
  program: string,
  { address, interfaceName, prefixLength }: AddressPlace,
  { parameters, programs }: BuiltinCall,
): void {
  const { arp_interval: interval = ANNOUNCEMENTS.intervalMs, arp_count: count = ANNOUNCEMENTS.count } = parameters;
  if (address.includes(':')) {
    programs.startInBackground(program, '-i', interval, '-c', count, address, String(prefixLength), interfaceName);
    return;
  }
  const times = ['-i', interval, '-r', count, '-p', `${SCRIPT_STATE}/send_arp-${address}`];
  programs.startInBackground(program, ...times, interfaceName, address, 'auto', 'not_used', 'not_used');
}

/** Returns the arguments for `ip address add`. */
function addition(
  { address, interfaceName, prefixLength }: AddressPlace,
  { parameters }: BuiltinCall,
): readonly string[] {
  const { broadcast = '', iflabel = '', preferred_lft: lifetime = '' } = parameters;
  const isIpv6 = address.includes(':');
  return [
    `${address}/${prefixLength}`,
    'dev',
    interfaceName,
    ...(broadcast === '' || isIpv6 ? [] : ['broadcast', broadcast]),
    ...(iflabel === '' || isIpv6 ? [] : ['label', `${interfaceName}:${iflabel}`]),
    ...(lifetime === '' || !isIpv6 ? [] : ['preferred_lft', lifetime]),
    // Nyx has already checked for a duplicate address. The kernel's own check would delay the address by a second or
    // more.
    ...(isIpv6 ? ['nodad'] : []),
    ...(isOn(parameters.noprefixroute) ? ['noprefixroute'] : []),
  ];
}

/**
 * True if duplicate address detection is enabled. It is on unless `nodad` (IPv6) or `run_arping` (IPv4) turns it off.
 */
const looksForHolder = ({ ip = '', nodad, run_arping: arping = '' }: Readonly<Record<string, string>>): boolean =>
  ip.includes(':') ? !isOn(nodad) : arping === '' || isOn(arping);

async function isRunning(place: AddressPlace, { parameters, programs }: BuiltinCall): Promise<boolean> {
  if (!(await hasAddress(place, programs))) return false;
  requireLabel(parameters);
  return true;
}

function requirePlace(parameters: BuiltinCall['parameters']): AddressPlace {
  const place = addressPlace(parameters);
  if (place === null) throw new UnusualHostState(`no network on this host contains ${parameters.ip}`);
  return place;
}

async function start(call: BuiltinCall): Promise<BuiltinAnswer> {
  const { parameters, programs } = call;
  const { nic = '' } = parameters;
  if (nic !== '' && !isInterface(nic)) throw new UnusualHostState(`this host has no interface ${nic}`);
  const place = requirePlace(parameters);
  if (await isRunning(place, call)) return SUCCESS;
  const { address, interfaceName } = place;
  if (isInfiniband(interfaceName)) throw new UnusualHostState(`${interfaceName} is an InfiniBand interface`);
  const yields = address.includes(':') || isOn(parameters.run_arping);
  // Do these steps before adding the IP address, because they can trigger a fallback to the OCF script. The script
  // would not send gratuitous ARP for an address that is already configured.
  await ensureDirectory(SCRIPT_STATE);
  const announcer = await announcerOf(address);
  const holder = looksForHolder(parameters) ? await holderOf(place, call, yields) : null;
  const conflict =
    holder === null ? '' : `another host (${holder}) already uses the address ${address} on ${interfaceName}`;
  if (conflict !== '' && yields) return ocfAnswer(OCF_EXIT.genericError, conflict);
  const added = await programs.run('ip', 'address', 'add', ...addition(place, call));
  if (added.exitCode !== 0) throw new UnusualHostState(added.errorLine);
  if (announcer !== null) announce(announcer, place, call);
  const silence = announcer === null ? 'the address was not announced: this host has no send_arp or send_ua' : '';
  return ocfAnswer(OCF_EXIT.success, [conflict, silence].filter((each) => each !== '').join('; '));
}

async function stop({ parameters, programs }: BuiltinCall): Promise<BuiltinAnswer> {
  // Kill running announcements first. They would keep directing neighbors to this host after the address has moved.
  for (const { pid } of programs.groupProcesses()) sendSignal(pid, 'SIGKILL');
  await programs.killBackground();
  const place = requirePlace(parameters);
  if (!(await hasAddress(place, programs))) return SUCCESS;
  const { address, interfaceName, prefixLength } = place;
  const what = [`${address}/${prefixLength}`, 'dev', interfaceName];
  const { exitCode, errorLine } = await programs.run('ip', 'address', 'delete', ...what);
  return exitCode === 0 ? SUCCESS : ocfAnswer(OCF_EXIT.genericError, errorLine);
}

export const ipaddr2Agent: BuiltinAgent = {
  programs: ['ip'],
  async run(call) {
    if (call.action === 'start') return start(call);
    if (call.action === 'stop') return stop(call);
    const place = addressPlace(call.parameters);
    return place !== null && (await isRunning(place, call)) ? SUCCESS : ocfAnswer(OCF_EXIT.notRunning);
  },
};
