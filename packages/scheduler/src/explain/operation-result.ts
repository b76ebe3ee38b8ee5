/** Parses the assumed result of one operation, written as for `crm_simulate`. */
import { NyxError, parseDurationMs, t } from '@nyx/foundation';
import type { OperationOutcome } from '../simulate/injection.ts';

/** OCF exit codes by name, plus `timeout` for an agent that does not return. */
const CODES: Readonly<Record<string, Pick<OperationOutcome, 'exitCode' | 'status'>>> = {
  ok: { exitCode: 0 },
  error: { exitCode: 1 },
  'not-installed': { exitCode: 5 },
  'not-configured': { exitCode: 6 },
  'not-running': { exitCode: 7 },
  promoted: { exitCode: 8 },
  'failed-promoted': { exitCode: 9 },
  timeout: { exitCode: 1, status: 'timed-out' },
};

/**
 * Parses `RESOURCE_OPERATION_INTERVAL@NODE=CODE`, such as `web_monitor_10s@node1=7`. Throws `NYX_SCHEDULER_ASSUMPTION`
 * for any other text. The names are not checked.
 */
export function readOperationResult(text: string): OperationOutcome {
  const match =
    /^(.+)_(migrate_to|migrate_from)_(\d+[a-z]*)@([^=]+)=([a-z0-9-]+)$/.exec(text) ??
    /^(.+)_([a-z]+)_(\d+[a-z]*)@([^=]+)=([a-z0-9-]+)$/.exec(text);
  const [, resource = '', operation = '', interval = '', node = '', code = ''] = match ?? [];
  const intervalMs = /^\d+$/.test(interval) ? Number(interval) : parseDurationMs(interval);
  const outcome = /^\d{1,3}$/.test(code) ? { exitCode: Number(code) } : CODES[code];
  if (!match || intervalMs === null || outcome === undefined) {
    throw new NyxError('NYX_SCHEDULER_ASSUMPTION', t`"${text}" is not a valid operation result`, {
      data: { text },
      remedy: t`Use RESOURCE_OPERATION_INTERVAL@NODE=CODE, such as web_monitor_10s@node1=7. CODE is a number or one of: ${Object.keys(CODES).join(', ')}.`,
    });
  }
  return { resource, operation, intervalMs, node, ...outcome };
}
