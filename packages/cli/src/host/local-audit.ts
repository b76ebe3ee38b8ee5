/** Adds to the audit trail the actions that `nyxctl` performs through files or the ring's socket. */
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { AuditFile } from '@nyx/api/audit-file';
import type { LocalAction } from '@nyx/contract';
import { isNyxError } from '@nyx/foundation';
import type { CommandContext } from '../command.ts';
import { userName } from '../connection/connection.ts';

async function recordOffline({ terminal }: CommandContext, action: LocalAction): Promise<void> {
  const { API_DIRECTORY: directory } = await import('./node-files.ts');
  // A host that has never run a manager has no trail.
  if (!existsSync(directory)) return;
  const file = new AuditFile(join(directory, 'audit'), 'offline');
  const origin = { id: randomBytes(8).toString('hex'), at: new Date().toISOString(), node: hostname() };
  const caller = { user: userName(), credential: { kind: 'socket', id: '' }, address: null };
  file.add({ ...origin, ...caller, ...action, object: {}, count: 1 }, { sync: true });
  await file.drained();
  if (file.failure !== null) terminal.note(`This action could not be added to the audit trail (${file.failure}).`);
}

/** Runs `work` and records its result: through the manager, or in a file if the manager is down. */
export async function audited<Value>(
  context: CommandContext,
  action: LocalAction['action'],
  work: () => Promise<Value>,
): Promise<Value> {
  let result = 'ok';
  try {
    return await work();
  } catch (error) {
    result = isNyxError(error) ? error.code : 'failed';
    throw error;
  } finally {
    await context
      .api()
      .audit.record({ action, result })
      .catch(() => recordOffline(context, { action, result }));
  }
}
