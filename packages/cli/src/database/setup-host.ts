/** Carries out the steps of a database's setup on this host. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { NyxError } from '@nyx/foundation';
import type { SetupCommand, SetupHost } from './database-setup.ts';

const OUTPUT_BYTES_MAX = 16 << 20;
/** The owner writes the file, because a directory of the server's user could otherwise redirect root's write. */
const WRITE = `umask 077 && rm -f "$0.new" && dd of="$0.new" conv=excl,fsync status=none &&
  chmod "$1" "$0.new" && { [ -z "$2" ] || chgrp "$2" "$0.new"; } && mv -T "$0.new" "$0" && sync "\${0%/*}"`;

/** In a container or a chroot, no systemd runs that could start or stop a unit. */
const hasSystemd = (): boolean => existsSync('/run/systemd/system');

/** Returns a host that calls `announce` before each change. No error contains one of `secrets`. */
export function setupHost(announce: (step: string) => void, secrets: readonly string[]): SetupHost {
  const ask = async (words: readonly string[], { user, input = '', environment }: SetupCommand = {}) => {
    const [program = '', ...rest] = user === undefined ? words : ['runuser', '-u', user, '--', ...words];
    const env = { ...process.env, LC_ALL: 'C.UTF-8', ...environment };
    const running = promisify(execFile)(program, rest, { cwd: '/', env, maxBuffer: OUTPUT_BYTES_MAX });
    // A program that has exited reports its own error.
    running.child.stdin?.on('error', () => {}).end(input);
    try {
      return (await running).stdout;
    } catch (cause) {
      const { stderr = '', code } = cause as { readonly stderr?: string; readonly code?: unknown };
      const said = stderr.trim().split('\n').slice(-3).join(' ') || String(code);
      const reason = secrets.reduce((text, secret) => text.replaceAll(secret, '***'), said);
      throw new NyxError('NYX_CLI_DATABASE_FAILED', `${words[0]} failed: ${reason}`);
    }
  };
  const host: SetupHost = {
    ask,
    run(words, command = {}) {
      announce(command.step ?? words.join(' '));
      return ask(words, command);
    },
    read: (path) => (existsSync(path) ? readFile(path, 'utf8') : Promise.resolve(null)),
    async write(path, text, access) {
      if ((await host.read(path)) === text) return;
      const kept = access || !existsSync(path) ? 'root 644' : await ask(['stat', '--format=%U %a %G', path]);
      const [user = '', mode = '', group = ''] = access
        ? [access.owner, access.mode.toString(8)]
        : kept.trim().split(' ');
      await host.run(['sh', '-c', WRITE, path, mode, group], { user, input: text, step: `write ${path}` });
    },
    async retireUnits(units) {
      if (!hasSystemd()) return;
      for (const unit of units) {
        const state = await ask(['systemctl', 'show', '--property=LoadState,ActiveState', '--value', unit]);
        if (!/^inactive$/m.test(state)) await host.run(['systemctl', 'stop', unit]);
        if (/^(masked|not-found)$/m.test(state)) continue;
        await host.run(['systemctl', 'disable', '--quiet', unit]);
        await host.run(['systemctl', 'mask', '--quiet', unit]);
      }
    },
    async disableGroup(unit) {
      const show = async (name: string, property: string) =>
        (await ask(['systemctl', 'show', `--property=${property}`, '--value', name])).trim();
      if (!hasSystemd() || (await show(unit, 'UnitFileState')) !== 'enabled') return;
      for (const member of (await show(unit, 'Wants')).match(/\S+/g) ?? [])
        if ((await show(member, 'LoadState')) === 'loaded') await host.run(['systemctl', 'enable', '--quiet', member]);
      await host.run(['systemctl', 'disable', '--quiet', unit]);
    },
  };
  return host;
}
