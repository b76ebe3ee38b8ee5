import { expect, test } from 'vitest';
import { errorSummaryLine } from './error-summary-line.ts';

test.each([
  [
    'an nginx configuration error, as logged by its agent',
    `Dec 18 18:42:43 INFO: Using /usr/sbin/nginx as nginx
Dec 18 18:42:44 ERROR: 2026/12/18 18:42:44 [emerg] 1017#1017: unknown directive "broken" in /etc/nginx/nginx.conf:84
Dec 18 18:42:44 ERROR: Configuration test failed`,
    'unknown directive "broken" in /etc/nginx/nginx.conf:84',
  ],
  [
    'a fence agent that is missing a program',
    "2026-12-18 18:12:03,123 ERROR: Ipmitool not found or not accessible\n\nPlease use '-h' for usage",
    'Ipmitool not found or not accessible',
  ],
  [
    'the error of mount, and not its hints',
    `mount: /srv/pages: special device /srv/none does not exist.
       dmesg(1) may have more information after failed mount system call.
mount: (hint) your fstab has been modified, but systemd still uses
       the old version; use 'systemctl daemon-reload' to reload.`,
    'mount: /srv/pages: special device /srv/none does not exist.',
  ],
  ['the first of several errors', 'error: no such volume\nerror: cannot mount', 'no such volume'],
  ['the last line if no line is marked as an error', 'trying\n  port 80 is taken  \n \n', 'port 80 is taken'],
  ['a traceback', 'Traceback (most recent call last):\n  File "x"\nKeyError: plug', 'KeyError: plug'],
  ['a tag with a process id', 'nginx(web)[1017]: ERROR: not started', 'not started'],
  ['an informational line if there is nothing else', 'INFO: it is stopped', 'it is stopped'],
  ['a line that mentions errors but is not one', 'checked: 0 errors\ngave up', 'gave up'],
  ['the line before an empty message', 'curl: (7) Failed to connect\nfence_x: ', 'curl: (7) Failed to connect'],
  ['only a usage hint', "Please use '-h' for usage", ''],
  [
    "a shell's message about a terminated command",
    'no answer yet\n/bin/x: line 3: 12 Terminated   sleep 600',
    'no answer yet',
  ],
  ['nothing', ' \n', ''],
])('%s', (_, output, line) => {
  expect(errorSummaryLine(output)).toBe(line);
});

test('limits the length of the line', () => {
  expect(errorSummaryLine('x'.repeat(9999)).length).toBeLessThanOrEqual(300);
});
