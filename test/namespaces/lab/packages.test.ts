import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { findProgram, isListening } from '../../../tools/lab/packages.ts';
import { runCommand } from '../../../tools/lab/system-command.ts';
import { canMakeNodes } from '../support/permission.ts';

const isRootOnDebian = process.getuid?.() === 0 && findProgram('apt-get') !== null;

describe.skipIf(!canMakeNodes || !isRootOnDebian)('installing the system packages', () => {
  it('lists and installs the packages without starting or enabling a service', async ({ skip }) => {
    const lab = join(import.meta.dirname, '..', '..', '..', 'tools', 'lab', 'lab.ts');
    const script = join(import.meta.dirname, '..', 'support', 'fresh-root.sh');
    const wasListening = isListening(80);
    const { status, stdout, stderr } = await runCommand('unshare', [
      ...['--mount', '--pid', '--fork', '--kill-child', 'sh', script],
      ...[process.execPath, lab],
    ]);
    if (stdout.includes('no registry')) skip('the package registry cannot be reached');
    expect(stderr).toBe('');
    expect(status).toBe(0);
    expect(stdout.trim().split('\n')).toEqual([
      'named: 3 NYX_LAB_MISSING_PACKAGES: required packages are not installed: nftables, nginx, iputils-ping, iputils-arping',
      'installed: 0',
      'nothing enabled',
      'no policy left',
      '/usr/sbin/nginx',
      '/usr/sbin/nft',
      '/usr/bin/ping',
      '/usr/bin/arping',
      'done',
    ]);
    expect(isListening(80)).toBe(wasListening);
  });
});
