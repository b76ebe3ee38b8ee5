/** `report`: writes a support bundle with the data of all reachable nodes. See `packages/report`. */

import { constants } from 'node:fs';
import { access, lstat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { SECRETS_DIRECTORY } from '@nyx/config';
import { DOCTOR_GROUP } from '@nyx/doctor';
import { NyxError, within } from '@nyx/foundation';
import { createFile, setOomScoreAdjustment } from '@nyx/foundation/files';
import { connectRing, DEFAULT_RING_SOCKET } from '@nyx/membership/client';
import {
  COLLECTION_MS_MAX,
  type CollectedReport,
  collectPart,
  gapsOf,
  lowerPriority,
  type NodePart,
  type NodePaths,
  packReport,
  requestParts,
  type TimeRange,
} from '@nyx/report';
import { durationOption } from '../arguments/duration-option.ts';
import { timeOption } from '../arguments/time-of-text.ts';
import { UsageError } from '../arguments/usage-error.ts';
import type { Command, GivenOptions } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { examineHost } from '../host/host-inspection.ts';
import { CONFIGURATION_FILE, ownDocument, STATE_DIRECTORY } from '../host/node-files.ts';
import { examinationLines } from '../screens/examination-lines.ts';
import { statusScreen } from '../screens/status-screen.ts';
import { plainStyles } from '../terminal/terminal.ts';

const RANGE_DEFAULT_MS = 24 * 3_600_000;
const TIMEOUT_DEFAULT_MS = 120_000;
const PATHS: NodePaths = {
  configurationFile: CONFIGURATION_FILE,
  stateDirectory: STATE_DIRECTORY,
  runDirectory: dirname(DEFAULT_RING_SOCKET),
  secretsDirectory: SECRETS_DIRECTORY,
};

function rangeOption(options: GivenOptions): TimeRange {
  const untilMs = timeOption(options, 'until');
  const endMs = untilMs ?? Date.now();
  const sinceMs = timeOption(options, 'since') ?? endMs - RANGE_DEFAULT_MS;
  if (sinceMs < endMs) return { sinceMs, untilMs };
  throw new UsageError('The time range is empty.', 'Choose an earlier time for --since. Times are in UTC.');
}

/** Asks all members for their parts. Returns `null` if the local nyxd does not respond. */
async function askMembers(socketPath: string, range: TimeRange, limitMs: number) {
  const connection = new AbortController();
  try {
    const client = await within(connectRing({ socketPath, signal: connection.signal }), limitMs / 10);
    const ring = client && (await within(client.status(), limitMs / 10));
    if (!client || !ring) return null;
    const { self } = ring.membership;
    const managers = ring.groups.find(({ group }) => group === DOCTOR_GROUP)?.members ?? [];
    const examiner = (managers.find(({ node }) => node === self.node) ?? managers[0])?.node ?? null;
    return { ring, examiner, ...(await requestParts(client, ring, { range, limitMs, examiner })) };
  } finally {
    connection.abort();
  }
}

async function collect(socketPath: string, range: TimeRange, limitMs: number): Promise<CollectedReport> {
  const clockMs = Date.now();
  const asked = await askMembers(socketPath, range, limitMs);
  const { ring = null, examiner = null, parts = [] } = asked ?? {};
  const absent = asked?.absent ?? new Map([['Other nodes', 'nyxd is not responding on this host']]);
  const self = ring?.membership.self.name ?? '';
  const examine = examiner === null ? () => examineHost(ownDocument() ?? '', CONFIGURATION_FILE) : null;
  const sent = parts.find(({ node }) => node === self);
  const own =
    sent && !examine ? sent : await collectPart({ paths: PATHS, range, clockMs, ring, examine, limitMs: limitMs / 3 });
  if (examine) own.gaps.push('The doctor checks cover only this host, because no manager is reachable.');
  absent.delete(self);
  return { range, absent, parts: [own, ...parts.filter((part) => part !== sent)] };
}

/** Renders the first status and the findings of `doctor` as these commands print them. */
function screensOf({ parts }: CollectedReport): NodePart['files'] {
  const screen = { columns: 120, styles: plainStyles, showsDetails: true };
  const files = parts.flatMap((part) => part.files);
  return Object.entries({ status: statusScreen, doctor: examinationLines }).flatMap(([name, render]) => {
    const json = files.find((file) => file.name === `${name}.json`);
    if (!json) return [];
    try {
      return [{ name: `${name}.txt`, text: `${render(JSON.parse(json.text), screen).join('\n')}\n` }];
    } catch {
      // The node runs another release, or a keyword was redacted because it equals a password.
      return [{ name: `${name}.txt`, text: json.text }];
    }
  });
}

/** Writes a new file that only its owner can read. Fails before calling `content` if the path is unusable. */
async function writeNewFile(path: string, content: () => Promise<Uint8Array>): Promise<void> {
  const notWritten = (cause: Error): never => {
    throw new NyxError('NYX_CLI_FILE_NOT_WRITTEN', `Cannot write ${path}: ${cause.message}.`, { cause });
  };
  if (await lstat(path).catch(() => null))
    throw new NyxError('NYX_CLI_FILE_EXISTS', `${path} already exists.`, { remedy: 'Choose another file name.' });
  await access(dirname(path), constants.W_OK).catch(notWritten);
  await createFile(path, await content()).catch(notWritten);
}

export const reportCommand: Command = {
  argumentsUsage: '[FILE]',
  options: {
    since: { value: 'WHEN', help: 'Start at this time (UTC) or duration ago (default: 24h before the end)' },
    until: { value: 'WHEN', help: 'End at this time (UTC) or duration ago (default: now)' },
    timeout: { value: 'DURATION', help: 'Maximum time to wait for the nodes (default: 120s)' },
  },
  details: [
    'Writes one archive with events, logs, agent output, configuration, status, doctor findings, versions and the last ' +
      'protocol steps of each ring. Its first file, timeline.txt, merges the records of all nodes and lists the missing data. ' +
      'FILE must not exist, and defaults to nyx-report-TIME.tar.gz.',
    'Keys, secrets, passwords and tokens are redacted. Host names, addresses and user names are not.',
    'Run it as root on a node. It needs no manager. If nyxd is not running, only this host is collected. ' +
      'The exit code is 0 if the archive was written, even if data is missing.',
  ],
  examples: ['nyxctl report', 'nyxctl report outage.tar.gz --since 02:50 --until 03:20'],
  async run({ isRemote, terminal, result }, [given], options) {
    if (isRemote) throw new UsageError('report must run on a cluster node and does not work with --url.');
    const range = rangeOption(options);
    const limitMs = durationOption(options, 'timeout', TIMEOUT_DEFAULT_MS);
    if (limitMs > COLLECTION_MS_MAX) throw new UsageError(`--timeout can be at most ${COLLECTION_MS_MAX / 60_000}min.`);
    if (process.geteuid?.() !== 0) throw new UsageError('Only root can create a report.', 'Run the command with sudo.');
    lowerPriority();
    // For a download, the manager runs this command, which must not inherit the protection of nyxd.
    setOomScoreAdjustment(1000);
    const name = `nyx-report-${new Date().toISOString().replace(/[-:]|\.\d+/g, '')}`;
    const path = given ?? `${name}.tar.gz`;
    await writeNewFile(path, async () => {
      terminal.note('Collecting data from all reachable nodes...');
      const report = await collect(options.value('ring-socket') ?? DEFAULT_RING_SOCKET, range, limitMs);
      terminal.print(`Collected data from ${report.parts.map(({ node }) => node).join(', ')}.`);
      for (const gap of gapsOf(report)) terminal.note(`${terminal.noteStyles.warn('missing:')} ${gap}`);
      result({ path, nodes: report.parts.map(({ node }) => node), missing: gapsOf(report) });
      return packReport(report, name, screensOf(report));
    });
    terminal.print(`Wrote ${path}. Start with ${name}/timeline.txt, and review the files before you share them.`);
    return EXIT.done;
  },
};
