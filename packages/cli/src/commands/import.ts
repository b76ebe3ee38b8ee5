/**
 * `import`: converts a Pacemaker cluster's configuration to a Nyx configuration, and reports how each setting was
 * handled.
 */

import { existsSync, readFileSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import { resolveHostNames } from '@nyx/doctor/this-host';
import { NyxError } from '@nyx/foundation';
import { createFile, ensureOwnDirectory, replaceFile } from '@nyx/foundation/files';
import type { ImportedCluster, PacemakerTimeZone } from '@nyx/import';
import type { Command, GivenOptions } from '../command.ts';
import { crmSimulate } from '../crm-simulate.ts';
import { EXIT } from '../exit-code.ts';
import { COROSYNC_CONF, outputOf, readRunningCib } from '../host-pacemaker.ts';
import { readInputFile } from '../input-file.ts';
import { importLines } from '../screens/import-lines.ts';
import { plainStyles } from '../terminal.ts';
import { UsageError } from '../usage-error.ts';

const DIRECTORY = 'nyx-import';

interface Source {
  readonly cib: string;
  readonly corosync: string | null;
}

/** Extracts the CIB and corosync.conf from an archive made by `pcs config backup`. */
async function readBackup(path: string): Promise<Source> {
  const names = (await outputOf('tar', ['-tf', path], path)).split('\n');
  const textOf = async (ending: string): Promise<string | null> => {
    const name = names.find((each) => each.endsWith(ending));
    return name === undefined ? null : outputOf('tar', ['-xOf', path, '--', name], `${ending} in ${path}`);
  };
  const cib = await textOf('cib.xml');
  if (cib === null)
    throw new NyxError(
      'NYX_CLI_FILE_UNREADABLE',
      `${path} does not contain cib.xml. Use an archive made by "pcs config backup".`,
    );
  return { cib, corosync: await textOf('corosync.conf') };
}

async function readSource(named: string | undefined, options: GivenOptions): Promise<Source> {
  const conf = options.value('corosync');
  const corosync = conf === null ? null : readInputFile(conf);
  if (named !== undefined && /\.(tar|tgz|tbz2?)(\.\w+)?$/.test(named)) {
    const backup = await readBackup(named);
    return { cib: backup.cib, corosync: corosync ?? backup.corosync };
  }
  const beside = corosync ?? (existsSync(COROSYNC_CONF) ? readFileSync(COROSYNC_CONF, 'utf8') : null);
  if (named !== undefined) return { cib: readInputFile(named), corosync };
  const remedy = 'Start Pacemaker on this host, or specify a CIB file: nyxctl import cib.xml';
  return { cib: await readRunningCib(remedy), corosync: beside };
}

/** Returns the name of the zone file that this host's services use, or `undefined` if /etc/localtime is not a link. */
function systemTimeZone(): string | undefined {
  try {
    return readlinkSync('/etc/localtime').replace(/^.*\/zoneinfo\/(posix\/)?/, '');
  } catch {
    return undefined;
  }
}

/** Determines the time zone of the Pacemaker hosts. `isLive` means that this host is one of them. */
async function readTimeZone(given: string | null, isLive: boolean): Promise<PacemakerTimeZone> {
  const { isKnownTimeZone } = await import('@nyx/scheduler');
  if (given !== null) {
    if (isKnownTimeZone(given)) return { name: given, isAssumed: false };
    throw new UsageError(
      `"${given}" is not a known time zone.`,
      'Use an IANA name such as Asia/Tokyo. To see it, run on a Pacemaker host: timedatectl',
    );
  }
  const system = systemTimeZone();
  // The operator's TZ variable does not apply to the running Pacemaker.
  if (isLive && system !== undefined && isKnownTimeZone(system)) return { name: system, isAssumed: false };
  const guesses = [process.env.TZ ?? system, new Intl.DateTimeFormat().resolvedOptions().timeZone];
  return { name: guesses.find((name) => name !== undefined && isKnownTimeZone(name)) ?? 'UTC', isAssumed: true };
}

async function write(directory: string, { document, secrets }: ImportedCluster, report: string): Promise<void> {
  try {
    await ensureOwnDirectory(directory);
    await ensureOwnDirectory(join(directory, 'secrets'));
    for (const [name, value] of secrets) await replaceFile(join(directory, 'secrets', name), value);
    await replaceFile(join(directory, 'report.txt'), report);
    await createFile(join(directory, 'nyx.yaml'), document);
  } catch (cause) {
    throw new NyxError('NYX_CLI_FILE_NOT_WRITTEN', `Cannot write ${directory}: ${(cause as Error).message}.`, {
      cause,
    });
  }
}

export const importCommand: Command = {
  argumentsUsage: '[FILE]',
  options: {
    corosync: { value: 'FILE', help: `corosync.conf with the node addresses (default: ${COROSYNC_CONF})` },
    beside: {
      help: 'Configure Nyx to run next to Pacemaker on separate ports, and only to observe until nyxctl adopt',
    },
    'time-zone': { value: 'NAME', help: "Time zone of the Pacemaker hosts, such as Asia/Tokyo (default: this host's)" },
    out: { value: 'DIRECTORY', help: `Directory for nyx.yaml, report.txt and the secrets (default: ${DIRECTORY})` },
  },
  details: [
    'FILE is a Pacemaker CIB, such as cib.xml, or an archive made by pcs config backup. Without FILE, the CIB is read from the ' +
      'Pacemaker running on this host, which is not changed.',
    'Every CIB element and attribute, and every key of corosync.conf, is either converted, changed with a stated reason, or reported as a blocker. ' +
      "If Pacemaker's crm_simulate is installed, the command then simulates the loss of one and two nodes with both cluster managers, and reports any difference in placement.",
    'Passwords are written to separate files. Copy them to /etc/nyx/secrets on every node before Nyx starts.',
  ],
  examples: [
    'nyxctl import --beside',
    'nyxctl import cib.xml --corosync corosync.conf',
    'nyxctl import backup.tar.bz2 --time-zone Asia/Tokyo --out new',
  ],
  async run(context, [named], options) {
    const { terminal } = context;
    const directory = options.value('out') ?? DIRECTORY;
    if (existsSync(join(directory, 'nyx.yaml'))) {
      throw new NyxError(
        'NYX_CLI_FILE_EXISTS',
        `${join(directory, 'nyx.yaml')} already exists. Choose another directory with --out.`,
      );
    }
    const { compareFailures, hostNamesToImport, importCluster } = await import('@nyx/import');
    const { utcOffsetMs } = await import('@nyx/scheduler');
    const zone = await readTimeZone(options.value('time-zone'), named === undefined);
    const source = await readSource(named, options);
    const addresses = await resolveHostNames(hostNamesToImport(source));
    const nowMs = Date.now();
    const imported = importCluster({ ...source, addresses, beside: options.has('beside'), nowMs, timeZone: zone });
    const { isComplete, account, validationErrors, timeZone, compared } = imported;
    const simulate = crmSimulate({ nowMs, utcOffsetMs: utcOffsetMs(nowMs, zone.name) });
    const failures = compared && (await compareFailures(compared, simulate));
    await write(directory, imported, `${importLines(imported, failures, directory, plainStyles).join('\n')}\n`);
    if (options.has('json')) {
      const errors = validationErrors.map(({ line, message, remedy }) => ({ line, message, remedy }));
      context.result({ isComplete, ...account, errors, timeZone, failures });
    } else for (const line of importLines(imported, failures, directory, terminal.styles)) terminal.print(line);
    return isComplete ? EXIT.done : EXIT.failed;
  },
};
