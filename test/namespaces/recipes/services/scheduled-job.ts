/** Connects the recipe for a scheduled job to its test. The job is due every few seconds, and runs until it is told to end. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { HostSite } from '../../host-site.ts';
import { blockWith } from '../../support/recipes.ts';
import { type Service, writeCommand } from './service.ts';

/**
 * The hosts share a kernel, so the lock detects a second job on either host. The job takes longer to end than a move would.
 * systemd also signals the processes that appear while it sends SIGTERM, so the handler's programs must ignore it.
 */
const JOB = `#!/bin/sh
exec >>/mnt/shared/runs 9>/mnt/shared/job.lock
flock --nonblock 9 || echo overlap
trap 'trap "" TERM; sleep 5; mountpoint -q /srv/nyx && echo "ended on $(hostname)"; exit' TERM
echo "began on $(hostname)"
sleep infinity & wait
`;

export function scheduledJob({ shared }: HostSite): Service {
  const file = join(shared, 'runs');
  const runs = (): readonly string[] => readFileSync(file, 'utf8').match(/.+/g) ?? [];
  return {
    async setUp(page, ...hosts) {
      writeFileSync(file, '');
      const units = blockWith(page, 'OnCalendar=03:00').replace('03:00', '*:*:0/3');
      for (const host of hosts)
        await host.must(`set -e; ${writeCommand('/usr/local/bin/nightly', JOB, '755')}\n${units}`);
    },
    async check(active) {
      await expect.poll(() => runs().at(-1)).toBe(`began on ${active.name}`);
    },
    identity: 'systemctl show --property=InvocationID nightly.timer nightly.service',
    async finish(active, idle) {
      // A stray timer runs no job, and its removal does not end the real job.
      await idle.must('systemctl start nightly.timer && ! systemctl start nightly.service');
      await active.must('nyxctl cleanup nightly');
      await expect
        .poll(() => idle.must('systemctl show --value --property=ActiveState nightly.timer'))
        .toBe('inactive');
      const [began, ended] = [(name: string) => `began on ${name}`, (name: string) => `ended on ${name}`];
      // Only the power cut leaves a job without an orderly end.
      const expected = [
        began(idle.name),
        ended(idle.name),
        began(active.name),
        ended(active.name),
        began(idle.name),
        began(active.name),
      ];
      expect(runs()).toEqual(expected);
      // A failed job moves nothing, and the timer starts the next one.
      await active.must('systemctl kill --signal=KILL nightly.service');
      await expect.poll(runs).toEqual([...expected, began(active.name)]);
      await active.must(
        `set -e; printf '#!/bin/sh\nexit 3\n' >/run/job; install /run/job /usr/local/bin/nightly; systemctl kill nightly`,
      );
      const status = () => active.must('nyxctl doctor >/dev/null; nyxctl status || true');
      await expect.poll(status).toContain('last run of nightly.service');
      await active.must('install /bin/true /usr/local/bin/nightly');
      await expect.poll(status).not.toContain('last run of nightly.service');
    },
  };
}
