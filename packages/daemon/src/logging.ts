/**
 * Logging for the ring and manager processes: human-readable lines by default, or JSON.
 *
 * Writing never blocks. Lines go into a bounded buffer, and lines that do not fit are dropped. The number of dropped
 * lines is logged with the next line that fits.
 */
import { type Log, type LogLevel, toEnglish, withoutCredentials } from '@nyx/foundation';
import { RotatingFile } from '@nyx/foundation/files';
import { destination, type Logger, pino, stdTimeFunctions } from 'pino';

export type LogFormat = 'readable' | 'json';

/** Size of the log buffer: a few seconds of very verbose output. */
const BUFFER_BYTES_MAX = 1_048_576;
const FILE_BYTES_MAX = 2 * 1_048_576;
/** Journald priority prefixes (sd-daemon(3)), which make `journalctl -p warning` work. */
const JOURNAL_PRIORITY: Readonly<Record<string, string>> = {
  trace: '<7>',
  debug: '<7>',
  info: '<6>',
  warn: '<4>',
  error: '<3>',
  fatal: '<2>',
};
/** Standard pino fields that are not printed as `key=value`. Journald records the time, PID and host itself. */
const PLUMBING = new Set(['level', 'time', 'pid', 'hostname', 'msg']);

const fieldText = (value: unknown): string => {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return /[\s="]/.test(text) && typeof value === 'string' ? JSON.stringify(text) : text;
};

/** Formats a JSON log entry as a readable line: the message, then `key=value` for each field. */
export function readableLine(json: string, journal: boolean): string {
  const entry: Record<string, unknown> = JSON.parse(json);
  const level = String(entry.level);
  const fields = Object.entries(entry)
    .filter(([key]) => !PLUMBING.has(key))
    .map(([key, value]) => `${key}=${fieldText(value)}`);
  const sentence = [String(entry.msg), ...fields].join('  ');
  return journal
    ? `${JOURNAL_PRIORITY[level] ?? ''}${sentence}\n`
    : `${String(entry.time)} ${level.padEnd(5)} ${sentence}\n`;
}

const adapt = (logger: Logger): Log => ({
  log(level: LogLevel, message, fields = {}) {
    logger[level](fields, message);
  },
  child: (bindings) => adapt(logger.child(bindings)),
});

export interface LogOptions {
  readonly format: LogFormat;
  readonly level: LogLevel;
  /** True if standard error goes to journald. Lines then have a priority prefix and no timestamp. */
  readonly journal: boolean;
  /** Gets a copy of the log if there is no journald, because `nyxctl report` cannot read a container's output. */
  readonly file: string;
}

const fatalLine = (message: string): string =>
  `${new Date().toISOString()} fatal ${withoutCredentials(toEnglish(message))}\n`;

function openLogFile(path: string): RotatingFile {
  const file = new RotatingFile(path, FILE_BYTES_MAX);
  process.on('uncaughtExceptionMonitor', (error) => file.append(fatalLine(String(error?.stack))));
  process.on('exit', () => file.flushAtExit());
  return file;
}

interface DaemonLog extends Log {
  /** Adds an error that the process prints by itself to the copy of the log. */
  recordFatal(message: string): void;
}

/** Creates a logger that writes to standard error. */
export function openLog(options: LogOptions): DaemonLog {
  const stderr = destination({ fd: 2, sync: false, maxLength: BUFFER_BYTES_MAX });
  const file = options.journal ? null : openLogFile(options.file);
  let dropped = 0;
  stderr.on('drop', () => {
    dropped += 1;
    // After an error, only a write that fits into the buffer makes the stream try again.
    stderr.write('');
  });
  // Standard error may be a file on a full disk. An unhandled error would end the process, and the flush at exit would
  // retry forever.
  stderr.on('error', () => {
    stderr.flushSync = () => {};
  });
  const stream = {
    write(entry: string) {
      const json = withoutCredentials(toEnglish(entry));
      const line = options.format === 'json' ? json : readableLine(json, options.journal);
      if (dropped > 0) {
        const count = dropped;
        dropped = 0;
        stderr.write(`${options.journal ? JOURNAL_PRIORITY.warn : ''}${count} log lines were dropped\n`);
      }
      stderr.write(line);
      file?.append(options.format === 'json' ? readableLine(json, false) : line);
    },
  };
  const logger = pino(
    {
      level: options.level,
      base: {},
      timestamp: stdTimeFunctions.isoTime,
      formatters: { level: (label) => ({ level: label }) },
      redact: { paths: ['password', 'token', 'secret', 'key', '*.password', '*.token', '*.secret', '*.key'] },
    },
    stream,
  );
  return { ...adapt(logger), recordFatal: (message) => file?.append(fatalLine(message)) };
}
