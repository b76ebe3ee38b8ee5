/**
 * `import`: converts a Pacemaker cluster's configuration to a Nyx configuration, and reports how each setting was
 * handled. On a node of the running cluster, it also starts Nyx as an observer.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readHostsFile, resolveHostNames } from '@nyx/doctor/this-host';
import { marked, NyxError, withoutCommandMarks } from '@nyx/foundation';
import { createFile, ensureOwnDirectory, replaceFile } from '@nyx/foundation/files';
import type { ImportedCluster } from '@nyx/import';
import { formatKeyFile, generateKey } from '@nyx/membership/key-file';
import { MIB, readInputFile } from '../arguments/input-file.ts';
import { UsageError } from '../arguments/usage-error.ts';
import { TIMEOUT_DEFAULT_MS } from '../changes/change.ts';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { CONFIGURATION_FILE, installFiles, KEY_FILE, secretFiles } from '../host/node-files.ts';
import { startOwnNode } from '../host/node-service.ts';
import { ownConfiguration, ownPorts, refuseMember } from '../host/own-membership.ts';
import { PREFLIGHT_OPTIONS, requireReadyHost } from '../host/preflight.ts';
import { readCibFile } from '../pacemaker/cib-file.ts';
import { crmSimulate } from '../pacemaker/crm-simulate.ts';
import { readHostFindings } from '../pacemaker/host-findings.ts';
import { COROSYNC_CONF, outputOf, readRunningCib } from '../pacemaker/host-pacemaker.ts';
import { readTimeZone } from '../pacemaker/pacemaker-time-zone.ts';
import { fullImportLines, type ImportReport, shortImportLines } from '../screens/import-lines.ts';
import { plainStyles } from '../terminal/terminal.ts';
import { createInvitation, printInvitation } from './invite.ts';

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
      marked`${path} does not contain cib.xml. Use an archive made by \`pcs config backup\`.`,
    );
  return { cib, corosync: await textOf('corosync.conf') };
}

async function readSource(named: string | undefined, options: GivenOptions): Promise<Source> {
  const conf = options.value('corosync');
  const corosync = conf === null ? null : readInputFile(conf, MIB);
  if (named !== undefined && /\.(tar|tgz|tbz2?)(\.\w+)?$/.test(named)) {
    const backup = await readBackup(named);
    return { cib: backup.cib, corosync: corosync ?? backup.corosync };
  }
  if (named !== undefined) return { cib: readCibFile(named), corosync };
  const beside = corosync ?? (existsSync(COROSYNC_CONF) ? readInputFile(COROSYNC_CONF, MIB) : null);
  const remedy = marked`Start Pacemaker on this host, or specify a CIB file: [[nyxctl import cib.xml]]`;
  return { cib: await readRunningCib(remedy), corosync: beside };
}

async function write(directory: string, { document, secrets }: ImportedCluster, report: string): Promise<void> {
  try {
    await ensureOwnDirectory(directory);
    await ensureOwnDirectory(join(directory, 'secrets'));
    for (const [name, value] of secrets) await replaceFile(join(directory, 'secrets', name), value);
    await replaceFile(join(directory, 'report.txt'), withoutCommandMarks(report));
    await createFile(join(directory, 'nyx.yaml'), document);
  } catch (cause) {
    throw new NyxError('NYX_CLI_FILE_NOT_WRITTEN', `Cannot write ${directory}: ${(cause as Error).message}.`, {
      cause,
    });
  }
}

async function convert(named: string | undefined, options: GivenOptions, beside: boolean, hasConsented = false) {
  const { compareFailures, hostNamesToImport, importCluster } = await import('@nyx/import');
  const { utcOffsetMs } = await import('@nyx/scheduler');
  const zone = await readTimeZone(options.value('time-zone'), named === undefined);
  const source = await readSource(named, options);
  const addresses = await resolveHostNames(hostNamesToImport(source));
  const hosts = await readHostsFile();
  const host = named === undefined ? await readHostFindings() : undefined;
  const [nowMs, acceptsDataLoss] = [Date.now(), hasConsented || options.has('accept-data-loss')];
  const imported = importCluster({ ...source, addresses, hosts, host, acceptsDataLoss, beside, nowMs, timeZone: zone });
  const { isComplete, account, risks, retried, validationErrors, timeZone, compared } = imported;
  const simulate = crmSimulate({ nowMs, utcOffsetMs: utcOffsetMs(nowMs, zone.name) });
  const failures = compared && (await compareFailures(compared, simulate));
  const errors = validationErrors.map(({ line, message, remedy }) => ({ line, message, remedy }));
  return {
    imported,
    failures,
    result: { complete: isComplete, ...account, risks, retried, errors, timeZone, failures },
  };
}

function printReport({ terminal }: CommandContext, report: ImportReport, options: GivenOptions): void {
  for (const line of (options.has('details') ? fullImportLines : shortImportLines)(report, terminal.styles))
    terminal.print(line);
}

/** Reports on the running cluster, and changes nothing. */
async function showDetails(context: CommandContext, options: GivenOptions): Promise<ExitCode> {
  const { imported, failures, result } = await convert(
    undefined,
    options,
    true,
    ownConfiguration()?.defaults.acceptsDataLoss,
  );
  context.result(result);
  printReport(context, { imported, failures, directory: null }, options);
  return imported.isComplete ? EXIT.done : EXIT.failed;
}

async function importToFiles(
  context: CommandContext,
  named: string | undefined,
  options: GivenOptions,
): Promise<ExitCode> {
  const directory = options.value('out') ?? DIRECTORY;
  if (existsSync(join(directory, 'nyx.yaml'))) {
    throw new NyxError(
      'NYX_CLI_FILE_EXISTS',
      `${join(directory, 'nyx.yaml')} already exists. Choose another directory with --out.`,
    );
  }
  const { imported, failures, result } = await convert(named, options, options.has('beside'));
  const report = { imported, failures, directory };
  await write(directory, imported, `${fullImportLines(report, plainStyles).join('\n')}\n`);
  context.result(result);
  printReport(context, report, options);
  return imported.isComplete ? EXIT.done : EXIT.failed;
}

/** Installs the files of an observer if the import is complete, and returns the import's result. */
async function installObserver(context: CommandContext, options: GivenOptions) {
  const { terminal } = context;
  await refuseMember(context);
  const { imported, failures, result } = await convert(undefined, options, true);
  printReport(context, { imported, failures, directory: null }, options);
  if (!imported.isComplete) return result;
  const key = existsSync(KEY_FILE) ? [] : [{ path: KEY_FILE, text: formatKeyFile([generateKey()]) }];
  const files = [...secretFiles(Object.fromEntries(imported.secrets)), ...key];
  await requireReadyHost(
    options,
    imported.document,
    files.map(({ path }) => path),
  );
  await installFiles([...files, { path: CONFIGURATION_FILE, text: imported.document }]);
  terminal.print(`Wrote ${CONFIGURATION_FILE}, the cluster key and the secrets.`);
  return result;
}

async function startObserving(context: CommandContext, options: GivenOptions): Promise<ExitCode> {
  const { terminal, program } = context;
  if (context.isRemote) throw new UsageError('import must run on the host itself and does not work with --url.');
  if (options.has('details')) return showDetails(context, options);
  const isResumed = ownConfiguration()?.observing !== undefined;
  if (isResumed)
    terminal.note(marked`The cluster is already imported. \`${program} adopt\` imports any later changes.`);
  const result = isResumed ? { complete: true } : await installObserver(context, options);
  context.result(result);
  if (!result.complete) {
    terminal.print('Nothing was changed. Fix the causes in Pacemaker, and repeat the command.');
    terminal.print(marked`To edit the converted configuration instead: [[${program} import --beside]]`);
    return EXIT.failed;
  }
  const { status } = await startOwnNode(
    context,
    TIMEOUT_DEFAULT_MS,
    ({ manager }) => manager.state !== 'down',
    () =>
      new NyxError('NYX_API_TIMED_OUT', 'nyxd is not responding.', {
        remedy: marked`Check the log: [[journalctl -u nyxd -n 20]]`,
      }),
  );
  terminal.print('Nyx runs beside Pacemaker, which still manages the resources.');
  if (status.nodes.some(({ name, state }) => name !== status.seenBy && state !== 'online' && state !== 'standby')) {
    terminal.print(`The firewall rules for Corosync and pcsd do not cover Nyx. Between the nodes, open ${ownPorts()}.`);
    const created = await createInvitation(context);
    context.result({ ...result, ...created });
    await printInvitation(context, created);
  } else terminal.print(marked`Next: [[${program} adopt]]`);
  return EXIT.done;
}

export const importCommand: Command = {
  argumentsUsage: '[FILE]',
  options: {
    corosync: { value: 'FILE', help: `corosync.conf with the node addresses (default: ${COROSYNC_CONF})` },
    'accept-data-loss': { help: 'Import replicated or shared data although the cluster has no fencing' },
    'time-zone': { value: 'NAME', help: "Time zone of the Pacemaker hosts, such as Asia/Tokyo (default: this host's)" },
    out: { value: 'DIRECTORY', help: `Only write nyx.yaml, report.txt and the secrets there (default: ${DIRECTORY})` },
    beside: { help: marked`Only write the files, for a Nyx that observes Pacemaker until \`nyxctl adopt\`` },
    details: { help: 'Print the full report, and do not start Nyx' },
    ...PREFLIGHT_OPTIONS,
  },
  details: [
    'On a node of a running Pacemaker cluster, the command converts the configuration, starts Nyx as an observer, and prints an ' +
      marked`invitation for \`nyxctl join\` on the next node. Pacemaker is not changed, and manages the resources until \`nyxctl adopt\`.`,
    marked`With FILE, --out or --beside, it only writes files. FILE is a CIB, such as cib.xml, or an archive made by \`pcs config backup\`.`,
    'Every CIB element and attribute, and every key of corosync.conf, is either converted, changed with a stated reason, or reported as a blocker. ' +
      "If Pacemaker's crm_simulate is installed, the command then simulates the loss of one and two nodes with both cluster managers, and reports any difference in placement.",
  ],
  examples: [
    'nyxctl import',
    'nyxctl import cib.xml --corosync corosync.conf',
    'nyxctl import backup.tar.bz2 --time-zone Asia/Tokyo --out new',
  ],
  run: (context, [named], options) =>
    named !== undefined || options.has('out') || options.has('beside')
      ? importToFiles(context, named, options)
      : startObserving(context, options),
};
