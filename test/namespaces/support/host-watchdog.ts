/** Gives a host with systemd a model watchdog, which power-cycles it. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { ModelWatchdog } from '../../../tools/lab/controller/model-watchdog.ts';
import type { SystemdHost } from '../systemd-host.ts';

export interface HostWatchdog {
  /** Ends the countdown, as a power cut does. */
  renew(): void;
  close(): void;
}

/** The watchdog exists in this and every later boot. nyxd accepts one only if the lab's socket exists. */
export async function attachWatchdog(host: SystemdHost, shared: string, onReset = () => {}): Promise<HostWatchdog> {
  const name = `watchdog-${host.name}`;
  execFileSync('mkfifo', [join(shared, name)]);
  await host.must(`printf 'L /dev/watchdog - - - - /mnt/shared/${name}\\nf /run/nyx-lab/power/socket\\n' >/etc/tmpfiles.d/watchdog.conf
    systemd-tmpfiles --create /etc/tmpfiles.d/watchdog.conf`);
  const create = (): ModelWatchdog =>
    new ModelWatchdog(join(shared, name), async () => {
      onReset();
      await host.powerOff();
      renew();
      host.powerOn();
    });
  let watchdog = create();
  const renew = (): void => {
    watchdog.close();
    watchdog = create();
  };
  return { renew, close: () => watchdog.close() };
}
