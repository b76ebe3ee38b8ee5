/**
 * Emulates a disk that two hosts share. A writer on each host appends numbered lines whenever the disk is mounted
 * there. Like a file system, a writer reads the start of the free space only at mount time, so two hosts that mount the
 * disk at once overwrite each other's lines.
 */
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DEADLINE_MS, waitFor } from '../../../tools/lab/deadline.ts';
import type { HostSite } from '../host-site.ts';
import type { SystemdHost } from '../systemd-host.ts';

const WRITER = String.raw`use IO::Handle;
my ($host, $end) = @ARGV;
while (select(undef, undef, undef, 0.05), 1) {
  open(my $disk, '+<', '/srv/nyx/lines') or undef $end, next;
  $end //= -s $disk || 0;
  my $line = "$end $host\n";
  sysseek($disk, $end, 0) && syswrite($disk, $line) && $disk->sync or die $!;
  $end += length $line;
  syswrite STDOUT, $line;
}`;

const UNIT = `[Unit]
StartLimitIntervalSec=0
[Service]
ExecStart=perl /mnt/shared/writer %H
StandardOutput=append:/mnt/shared/acknowledged
Restart=always
[Install]
WantedBy=multi-user.target
`;

/** The path of the disk on the hosts. */
export const SHARED_DISK = '/mnt/shared/disk';

/** Creates the disk. Its index page is a symlink to a host-local file, so the page names the host that serves it. */
export function makeSharedDisk({ shared }: HostSite): void {
  mkdirSync(join(shared, 'disk'));
  symlinkSync('/srv/page/index.html', join(shared, 'disk/index.html'));
  const files = { 'disk/lines': '', acknowledged: '', writer: WRITER, 'writer.service': UNIT };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(shared, name), text);
}

export const startWriter = (host: SystemdHost): Promise<string> =>
  host.must('cp /mnt/shared/writer.service /etc/systemd/system && systemctl enable --now writer');

const linesOf = ({ shared }: HostSite, name: string): readonly string[] =>
  readFileSync(join(shared, name), 'utf8').split('\n').slice(0, -1);

/** Waits until `holder` has written one more line. Returns the acknowledged lines that are missing from the disk. */
export async function missingLines(site: HostSite, holder: SystemdHost): Promise<readonly string[]> {
  const before = linesOf(site, 'acknowledged').length;
  await waitFor(`a line of ${holder.name}`, DEADLINE_MS, () =>
    linesOf(site, 'acknowledged')
      .slice(before)
      .some((line) => line.endsWith(holder.name)),
  );
  const acknowledged = linesOf(site, 'acknowledged');
  const onDisk = new Set(linesOf(site, 'disk/lines'));
  return acknowledged.filter((line) => !onDisk.has(line));
}
