/** Connects the Docker recipe to its test. The image is built from the host's own Perl, so it needs no registry. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { DEADLINE_MS } from '../../../../tools/lab/deadline.ts';
import { CLIENT_NAME, SERVICE_ADDRESS } from '../../../../tools/lab/topology.ts';
import type { HostSite } from '../../host-site.ts';
import { blockWith } from '../../support/recipes.ts';
import { checkWrites, type Service, writeCommand } from './service.ts';

/** Stores the number in each request, and then confirms it. */
const SERVER = String.raw`use IO::Socket::INET;
$SIG{PIPE} = 'IGNORE';
open my $lines, '>>', '/data/lines' or die $!;
my $server = IO::Socket::INET->new(LocalPort => 8080, Listen => 5, ReuseAddr => 1) or die $!;
while (my $client = $server->accept) {
  sysread $client, my $request, 4096;
  print $client "HTTP/1.0 204 Alive\r\n\r\n" if $request =~ m{^GET /alive };
  $request =~ m{^PUT /(\d+) } or next;
  syswrite($lines, "$1\n") && $lines->sync or die $!;
  print $client "HTTP/1.0 204 Stored\r\n\r\n";
}`;

/** Small images have BusyBox, whose programs accept fewer options than GNU's. */
const BUILD_IMAGE = `apt-get install --no-install-recommends busybox
  for name in timeout wget; do install -D /bin/busybox /image/bin/$name; done
  tar -ch -C /image bin /server /usr/lib/*/perl-base $(ldd /usr/bin/perl /bin/busybox | grep -o '/[^ :]*' | sort -u) |
  docker import --change 'CMD ["/usr/bin/perl", "/server"]' - app:1.0`;

/** The hosts cannot change kernel settings, and their disks are overlays already. */
const DAEMON = { iptables: false, 'ip-forward': false, bridge: 'none', 'storage-driver': 'vfs' };

const CLIENT = `n=0; while sleep 0.2; do
  n=$((n + 1)); curl -sf -m 5 -X PUT http://${SERVICE_ADDRESS}:8080/$n && echo $n >>"$0"
done`;

export function docker(site: HostSite): Service {
  const file = join(site.shared, 'acknowledged');
  const acknowledged = async (): Promise<string[]> => (await readFile(file, 'utf8')).split('\n').slice(0, -1);
  return {
    async setUp(page, active, idle) {
      const install = `set -e; systemctl stop docker.socket docker containerd; rm -rf /var/lib/docker /var/lib/containerd
        ${writeCommand('/etc/docker/daemon.json', JSON.stringify(DAEMON))}
        ${writeCommand('/server', SERVER)}
        ${blockWith(page, 'systemctl')}
        ${BUILD_IMAGE}`;
      await Promise.all([active, idle].map((host) => host.must(install)));
      await active.must(blockWith(page, 'mkdir'));
    },
    async startClient() {
      await writeFile(file, '');
      site.spawnIn(CLIENT_NAME, ['sh', '-c', CLIENT, file], { stdio: 'ignore' });
    },
    check: (active) => checkWrites(active, '/srv/nyx/app/lines', acknowledged, DEADLINE_MS),
    identity: "docker inspect --format '{{.State.StartedAt}}' app-container",
    async finish(active, idle) {
      await idle.must('running=$(docker ps --quiet) && test -z "$running"');
      for (const signal of ['KILL', 'STOP']) {
        await active.must(`pkill -${signal} -xf '/usr/bin/perl /server'`);
        await this.check(active);
      }
    },
  };
}
