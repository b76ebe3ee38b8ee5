/** A witness on the lab's client machine. A node can be partitioned from it and still serve the client. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from './lab-client.ts';
import { type StoreProduct, StoreServer } from './servers/store-server.ts';
import { CLIENT_NAME } from './topology.ts';

const PORT = 2225;

async function serviceAddressOf(lab: Lab, machine: string): Promise<string> {
  return (await lab.machine(machine)).interfaces.find(({ network }) => network === 'service')?.address ?? '';
}

export class LabWitness {
  readonly server: StoreServer;
  readonly #lab: Lab;

  private constructor(lab: Lab, server: StoreServer) {
    this.#lab = lab;
    this.server = server;
  }

  /** Starts the server, which ends with the lab, and gives each node the secret `witness`. Changes no configuration. */
  static async begin(lab: Lab, product: StoreProduct = 'nyx'): Promise<LabWitness> {
    const server = await StoreServer.begin(product, {
      address: await serviceAddressOf(lab, CLIENT_NAME),
      port: PORT,
      directory: `/var/lib/witness-${product}`,
      spawn: (command) => lab.spawnIn(CLIENT_NAME, command),
    });
    const witness = new LabWitness(lab, server);
    for (const { name, kind } of (await lab.status()).machines) if (kind === 'node') witness.writeSecret(name);
    return witness;
  }

  writeSecret(node: string, credentials = this.server.credentials): void {
    writeFileSync(join(this.#lab.directory.diskOf(node), 'etc-nyx/secrets/witness'), `${credentials}\n`, {
      mode: 0o600,
    });
  }

  /** Returns the `witness` section of a configuration with further `settings`. `watchdog` adds the section for self-fencing. */
  section({ watchdog, ...settings }: { watchdog?: object; [key: string]: unknown } = {}): string {
    const { backend, url, fingerprint } = this.server;
    const location = { backend, url, credentials: { secret: 'witness' }, ...(fingerprint && { fingerprint }) };
    const selfFencing = watchdog ? `watchdog: ${JSON.stringify({ 'self-fencing': true, ...watchdog })}\n` : '';
    return `witness: ${JSON.stringify({ ...location, ...settings })}\n${selfFencing}`;
  }

  /** Silently drops the packets from exactly these nodes to the witness. `Lab.heal` does not undo this; an empty list does. */
  async partitionFrom(nodes: readonly string[]): Promise<void> {
    const addresses = await Promise.all(nodes.map((node) => serviceAddressOf(this.#lab, node)));
    const rules = `table bridge nyx_lab_witness
delete table bridge nyx_lab_witness
table bridge nyx_lab_witness {
  chain forward {
    type filter hook forward priority 0; policy accept;
    ${addresses.map((address) => `ip saddr ${address} tcp dport ${PORT} drop;`).join(' ')}
  }
}
`;
    await this.#lab.execOnSwitch(['nft', '-f', '-'], rules);
  }
}
