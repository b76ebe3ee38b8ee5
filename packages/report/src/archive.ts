/** The layout of a report's archive, a compressed tar file. `docs/guides/report.md` describes each file. */
import { gunzipSync, gzipSync } from 'node:zlib';
import { marked, NyxError, printable, withoutCommandMarks } from '@nyx/foundation';
import { packTar, unpackTar } from 'modern-tar';
import { errorReason, type LogRecord, type NodePart } from './part.ts';
import { parseSavedState, type SavedState, STATE_FILE } from './saved-state.ts';
import { type CollectedReport, mergedEvents, timelineText, utcTime } from './timeline.ts';

type Files = NodePart['files'];

const GZIP_MAGIC = Buffer.from([0x1f, 0x8b]);
const UNPACKED_BYTES_MAX = 2 ** 30;
/** The log fields with an agent's output, in the readable and in the JSON format. */
const OUTPUT_FIELD = /(?: {2}|,")(stdout|stderr)(?:=|":)(?:"((?:[^"\\]|\\.)*)"|(\S+))/g;
/** A resource agent has one record for each line of its output, and one for its result. */
const RESOURCE_AGENT_FIELDS = / {2}resource=\S+ {2}action=|"resource":"[^"]+","action":/;

const logText = (records: readonly LogRecord[]): string =>
  records.map(({ atMs, text }) => `${utcTime(atMs)} ${text.split('\n').map(printable).join('\n    ')}\n`).join('');

/** Returns the log records that contain an agent's output, with each line of the output on its own line. */
function agentOutput(log: readonly LogRecord[]): readonly LogRecord[] {
  const escapes: Readonly<Record<string, string>> = { n: '\n', t: ' ' };
  return log.flatMap(({ atMs, text }) => {
    const lines = [...text.matchAll(OUTPUT_FIELD)].flatMap(([, stream, quoted, word = '']) =>
      (quoted?.replace(/\\(.)/g, (_escape, letter: string) => escapes[letter] ?? letter) ?? word)
        .split('\n')
        .map((line) => `${stream}: ${line}`),
    );
    if (lines.length === 0) return RESOURCE_AGENT_FIELDS.test(text) ? [{ atMs, text }] : [];
    return [{ atMs, text: [text.replace(OUTPUT_FIELD, ''), ...lines].join('\n') }];
  });
}

const filesOf = ({ node, log, system, steps, files }: NodePart): Files =>
  [
    { name: 'nyxd.log', text: logText(log) },
    { name: 'agent-output.log', text: logText(agentOutput(log)) },
    { name: 'system.log', text: logText(system) },
    { name: 'black-box.log', text: logText(steps) },
    ...files,
  ].map(({ name, text }) => ({ name: `nodes/${node}/${name}`, text }));

/** Returns the archive, with all files below `directory`. The timeline comes first, and then `screens`. */
export async function packReport(report: CollectedReport, directory: string, screens: Files): Promise<Uint8Array> {
  const { parts } = report;
  const newestState = parts
    .toSorted((one, other) => other.storedSeq - one.storedSeq)
    .flatMap(({ files }) => files.filter(({ name }) => name === STATE_FILE))
    .slice(0, 1);
  const files = [
    { name: 'timeline.txt', text: timelineText(report) },
    ...screens,
    {
      name: 'events.jsonl',
      text: mergedEvents(parts)
        .map((event) => `${JSON.stringify(event)}\n`)
        .join(''),
    },
    ...newestState,
    ...parts.flatMap(filesOf),
  ];
  const entries = files.map(({ name, text }) => {
    const body = Buffer.from(withoutCommandMarks(text));
    return { header: { name: `${directory}/${name}`, size: body.length, mode: 0o600 }, body };
  });
  return gzipSync(await packTar(entries));
}

const CONFIGURATION_VERSION = /\/configuration\/(\d+)\.yaml$/;
const versionOf = (name: string): number => Number(CONFIGURATION_VERSION.exec(name)?.[1] ?? 0);
const isStateFile = (name: string): boolean => name.split('/')[1] === STATE_FILE;

/** Returns the saved state in an archive or in an unpacked `state.json`. Rejects with `NYX_CLI_FILE_UNREADABLE`. */
export async function savedStateIn(bytes: Buffer, origin: string): Promise<SavedState> {
  try {
    if (!bytes.subarray(0, GZIP_MAGIC.length).equals(GZIP_MAGIC)) return parseSavedState(bytes.toString('utf8'));
    const entries = await unpackTar(gunzipSync(bytes, { maxOutputLength: UNPACKED_BYTES_MAX }), {
      filter: ({ name }) => isStateFile(name) || CONFIGURATION_VERSION.test(name),
    });
    const entry = entries.find(({ header }) => isStateFile(header.name));
    if (!entry?.data) throw new Error(`the archive has no ${STATE_FILE}`);
    const [newest] = entries.toSorted((one, other) => versionOf(other.header.name) - versionOf(one.header.name));
    const textOf = (data?: Uint8Array): string => Buffer.from(data ?? []).toString('utf8');
    return parseSavedState(textOf(entry.data), newest === entry ? '' : textOf(newest?.data));
  } catch (cause) {
    throw new NyxError('NYX_CLI_FILE_UNREADABLE', `Cannot read a saved state from ${origin}: ${errorReason(cause)}.`, {
      cause,
      remedy: marked`Use an archive that \`nyxctl report\` has written, or a ${STATE_FILE} from it.`,
    });
  }
}
