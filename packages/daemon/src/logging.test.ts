import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';

it('removes a credential from the message and from every field, but keeps a long name', () => {
  const [token, name] = [`nyx_${'aB'.repeat(22)}`, `nyx_${'ab'.repeat(22)}`];
  const program = `
    const { openLog } = await import(${JSON.stringify(import.meta.resolve('./logging.ts'))});
    openLog({ format: 'readable', level: 'info', journal: true }).log('info', 'saw ${token}', { names: ['${token}', '${name}'] });`;
  const { stderr } = spawnSync(process.execPath, ['--input-type=module', '--eval', program], { encoding: 'utf8' });
  expect(stderr).toContain(`saw REDACTED  names=["REDACTED","${name}"]`);
});

it('neither crashes nor hangs at exit if standard error is a file on a full disk', () => {
  const program = `
    const { openLog } = await import(${JSON.stringify(import.meta.resolve('./logging.ts'))});
    const log = openLog({ format: 'readable', level: 'info', journal: true });
    for (const line of [1, 2, 3]) log.log('info', 'x'.repeat(500_000));`;
  const node = [process.execPath, '--input-type=module', '--eval', program];
  expect(spawnSync('sh', ['-c', 'exec "$@" 2>/dev/full', 'sh', ...node], { timeout: 60_000 }).status).toBe(0);
});
