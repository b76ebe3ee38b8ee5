/**
 * A simulated BMC for a test machine. OpenIPMI's simulator speaks IPMI over the network, so tests can use the real
 * `fence_ipmilan` and `ipmitool`. It forwards power commands to the lab's controller or to a test's `PowerControl`.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from '../lab-client.ts';
import { bridgeOf, ipmiParametersOf, machinesOf } from '../topology.ts';

const CHASSIS_CONTROL = join(import.meta.dirname, 'chassis-control');

/** The ipmi_sim commands for a minimal BMC: one management controller and no sensors. */
const CONTROLLER = `mc_setbmc 0x20
mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02
mc_enable 0x20
`;

export interface BmcOptions {
  /** The name of the machine. */
  readonly name: string;
  readonly address: string;
  readonly port: number;
  /** The `curl` options and the URL for this machine at the server that switches its power. */
  readonly power: string;
  /** A directory for the exclusive use of this BMC. */
  readonly directory: string;
  /** A command prefix that runs the simulator in the network namespace that has `address`. */
  readonly enter?: readonly string[];
  readonly user: string;
  readonly password: string;
}

const configuration = ({ name, address, port, power, user, password }: BmcOptions): string => `name "${name}"
set_working_mc 0x20
  startlan 1
    addr ${address} ${port}
    priv_limit admin
    allowed_auths_callback none md2 md5 straight
    allowed_auths_user none md2 md5 straight
    allowed_auths_operator none md2 md5 straight
    allowed_auths_admin none md2 md5 straight
    guid a123456789abcdefa123456789abcde1
  endlan
  chassis_control "${CHASSIS_CONTROL} '${power}'"
  user 1 true "" "" user 10 none md2 md5 straight
  user 2 true "${user}" "${password}" admin 10 none md2 md5 straight
`;

export class SimulatedBmc {
  readonly #process: ChildProcess;
  constructor(options: BmcOptions) {
    const { directory, enter = [] } = options;
    mkdirSync(directory, { recursive: true });
    const [settings, parts] = [join(directory, 'bmc.conf'), join(directory, 'bmc.emu')];
    writeFileSync(settings, configuration(options));
    writeFileSync(parts, CONTROLLER);
    const words = ['ipmi_sim', '--nostdio', '--nopersist', '-c', settings, '-f', parts, '-s', directory];
    const [program = '', ...rest] = [...enter, ...words];
    this.#process = spawn(program, rest, { stdio: 'ignore' });
    process.once('exit', () => this.#process.kill('SIGKILL'));
  }

  close(): void {
    this.#process.kill('SIGKILL');
  }
}

/** Starts a BMC for each of the lab's nodes, at the address of {@link ipmiParametersOf}. The BMCs end with the lab. */
export async function startLabBmcs(lab: Lab, nodes: number): Promise<void> {
  const bridge = bridgeOf('service');
  // Without a fixed MAC address, a bridge changes its address when the port of a dead node is removed.
  await lab.execOnSwitch(['ip', 'link', 'set', bridge, 'address', '02:00:c0:a8:02:fe']);
  for (const { name, id } of machinesOf(nodes).filter(({ kind }) => kind === 'node')) {
    const { ip, username, password } = ipmiParametersOf(id);
    await lab.execOnSwitch(['ip', 'address', 'add', `${ip}/24`, 'dev', bridge]);
    new SimulatedBmc({
      ...{ name, address: ip, port: 623, user: username, password, enter: lab.switchPrefix() },
      power: `--unix-socket ${lab.directory.powerSocket} http://power/machines/${name}`,
      directory: join(lab.directory.path, `bmc-${name}`),
    });
  }
}
