/** Checks the Debian package with lintian and with apt's resolver, without installing it. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { requireCommand, runCommand } from '../../../tools/lab/system-command.ts';
import { BUILD_DEADLINE_MS, currentPackage, skipReasonForPackage } from '../support/nyx-package.ts';

const reason = skipReasonForPackage();
if (reason !== null) process.stderr.write(`the checks of the package are skipped: ${reason}\n`);

/** Packages that have the same name in Debian and Ubuntu. */
const COMMON = 'iproute2 ipmitool iputils-ping kmod libatomic1 libc6 libgcc-s1 libstdc++6 procps psmisc systemd'.split(
  ' ',
);

/** Returns the agent packages that apt installs with Nyx from an archive that has the given ones. */
async function resolveAmong(agentPackages: readonly string[]): Promise<readonly string[]> {
  const root = mkdtempSync(join(tmpdir(), 'nyx-apt-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const entry = (name: string) =>
    `Package: ${name}\nVersion: 99\nArchitecture: all\nFilename: ${name}.deb\nSize: 1\n\n`;
  writeFileSync(join(root, 'Packages'), [...COMMON, ...agentPackages].map(entry).join(''));
  const settings = [`Dir=${root}`, 'Dir::State::status=/dev/null', 'Dir::Cache=/dev/null'];
  const plan = await requireCommand('apt-get', [
    ...settings.flatMap((setting) => ['-o', setting]),
    ...['--simulate', '--with-source', join(root, 'Packages'), 'install', currentPackage()],
  ]);
  return agentPackages.filter((name) => plan.includes(`Inst ${name} `));
}

describe.skipIf(reason !== null)('the Debian package', { timeout: BUILD_DEADLINE_MS }, () => {
  it('has no errors or warnings in lintian, with the compression that ships', async () => {
    // lintian leaves files in its temporary directory.
    const scratch = mkdtempSync(join(tmpdir(), 'nyx-lintian-'));
    onTestFinished(() => rmSync(scratch, { recursive: true }));
    // The package of the other tests is not compressed.
    await requireCommand('env', [`NYX_OUTPUT=${scratch}`, join(import.meta.dirname, '../../../deploy/package')]);
    const lintian = 'TMPDIR="$0" lintian --fail-on error,warning "$0"/nyx-cluster_*.deb';
    const { status, stdout, stderr } = await runCommand('sh', ['-c', lintian, scratch]);
    expect(status, stdout + stderr).toBe(0);
  });

  // The names are from the Ubuntu Server documentation. IPaddr2 is in resource-agents-base; Filesystem and nginx are not.
  it("gets fence_ipmilan and all resource agents under Ubuntu's package names", async () => {
    const needed = ['fence-agents-base', 'resource-agents-base', 'resource-agents-extra'];
    expect(await resolveAmong([...needed, 'fence-agents', 'fence-agents-extra'])).toEqual(needed);
  });
});
