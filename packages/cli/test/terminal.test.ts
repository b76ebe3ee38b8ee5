/** Tests what `nyxctl` prints on a real terminal of 80 columns and 24 rows. */

import { statuses } from '@nyx/api/testing';
import { forPrograms } from '@nyx/foundation';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type NyxctlFixture, nyxctlFixture } from './nyxctl-fixture.ts';

let fixture: NyxctlFixture;
beforeEach(async () => {
  fixture = nyxctlFixture();
  await fixture.startApi();
});
afterEach(() => fixture.remove());

it('breaks a sentence between words, and keeps a long command on one line', async () => {
  const path = `${fixture.directory}/cluster.key`;
  const lines = await fixture.onTerminal('key', 'generate', path);
  expect(lines.filter((line) => line.length > 80)).toEqual([
    `ssh root@NODE install -D -m 0600 /dev/stdin ${path} < ${path}`,
  ]);
});

it.each(['config show', 'config show --json'])('adds no line break to %s', async (command) => {
  const document = `cluster: nyx # ${'a long comment '.repeat(9)}.\n`;
  fixture.service.documents = fixture.service.documents.map((version) => ({ ...version, document }));
  const { stdout } = await fixture.ask(...command.split(' '));
  expect(stdout).toContain(document.trim());
  expect(await fixture.onTerminal(...command.split(' '))).toEqual(stdout.trimEnd().split('\n'));
});

it('keeps the headline and the next step of a long status in view, and prints the step once', async () => {
  const status = statuses.lostUnfencedStatus();
  fixture.service.show(status);
  const lines = await fixture.onTerminal('status');
  expect(lines.filter((line) => line.includes('nyxctl recover'))).toHaveLength(1);
  const visible = lines.slice(-23).join(' ').replace(/ +/g, ' ');
  expect(visible).toContain(status.verdict.headline);
  expect(visible).toContain(forPrograms(status.verdict.problems[0]?.nextStep?.text));
});
