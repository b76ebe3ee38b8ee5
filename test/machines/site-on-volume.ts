/** Checks that a standby gets no false warning if nginx has its files on the DRBD volume. See `docs/guides/standby.md`. */
import { isDeepStrictEqual } from 'node:util';
import type { Examination, StandbyCheck } from '@nyx/contract';
import { statusOf } from './disk-checks.ts';
import { DEADLINE_MS, eventually, report } from './findings.ts';
import { run } from './image.ts';
import { until } from './machine.ts';
import type { Guest } from './user-mode/guest.ts';

const PEM = '/srv/nyx/site.pem';
const NEW_CERTIFICATE = 'req -x509 -newkey rsa:2048 -nodes -subj /CN=site -keyout - -out -';
const MOVE_LOGS = `sed -i.old 's#/var/log/nginx/#/srv/nyx/logs/#' /etc/nginx/nginx.conf`;
const ADD_TLS = `echo 'server { listen 443 ssl; root /srv/nyx; ssl_certificate ${PEM}; ssl_certificate_key ${PEM}; }' \
  >/etc/nginx/conf.d/tls.conf`;
const RESTORE = 'rm /etc/nginx/conf.d/tls.conf && mv /etc/nginx/nginx.conf.old /etc/nginx/nginx.conf && sync';
/** Prints the files below the mount point, and the mounts of the volume in any namespace. */
const TRACES = `find /srv/nyx -mindepth 1 && { grep -hs ' /srv/nyx ' /proc/[0-9]*/mountinfo || true; }`;

/** Checks until `standby` has a result for nginx that has not merely timed out, and requires `result`. */
async function checkResults(standby: Guest, sentence: string, result: StandbyCheck['result']): Promise<void> {
  const checks = await until(`${standby.name} checks nginx`, DEADLINE_MS, async () => {
    const all = (await standby.api<{ checks: StandbyCheck[] }>('checks', 'POST'))?.checks ?? [];
    const isComplete = (check: StandbyCheck) => check.result !== 'not-checked' || check.reason.includes('/srv/nyx');
    return all.some(({ resource }) => resource === 'page') && all.every(isComplete) ? all : null;
  });
  const results = Object.fromEntries(checks.map((check) => [check.resource, check.result]));
  const expected = { 'data-files': 'passed', address: 'passed', page: result };
  report(sentence, isDeepStrictEqual(results, expected), JSON.stringify(results));
}

async function checkNoWarning(standby: Guest): Promise<void> {
  await eventually(`${standby.name} can take over`, async () => {
    const status = await statusOf(standby);
    return status?.settled === true && status.takeoverGaps?.length === 0;
  });
  await checkResults(standby, 'nginx is not checked with its key on the volume', 'not-checked');
  const { findings }: Examination = JSON.parse((await standby.run('nyxctl doctor --json')).stdout);
  const warnings = findings.filter(({ kind, severity }) => kind.startsWith('standby-') && severity !== 'hint');
  report(
    'the doctor does not warn of the standby',
    warnings.length === 0,
    warnings.map(({ message }) => message).join(),
  );
  const problems = (await statusOf(standby))?.verdict.problems.map(({ summary }) => summary);
  report('the status has no problem', problems?.length === 0, problems?.join());
  const traces = await standby.must(TRACES);
  report('the checks have left no file and no mount', traces === '', traces);
}

/** Gives nginx its logs, certificate and key on the volume, and checks the standby before and after `move`. */
export async function withSiteOnVolume(holder: Guest, other: Guest, move: () => Promise<void>): Promise<void> {
  const onBoth = (script: string) => Promise.all([holder, other].map((guest) => guest.must(script)));
  await holder.must(`mkdir -p /srv/nyx/logs && cat >${PEM}`, run('openssl', NEW_CERTIFICATE.split(' ')));
  await onBoth(MOVE_LOGS);
  await checkResults(other, 'nginx passes its check with its root and logs on the volume', 'passed');
  await onBoth(ADD_TLS);
  await checkNoWarning(other);
  await move();
  const { status } = await other.run(
    `cd /srv/nyx/logs && test -s access.log -a -e error.log && ss -Hltn | grep ':443 '`,
  );
  report('nginx logs to the volume, and has opened its port for TLS', status === 0);
  await checkNoWarning(holder);
  await onBoth(RESTORE);
}
