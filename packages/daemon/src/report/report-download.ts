/** Creates a support bundle for the API. `nyxctl report` does the work, because packing it would stall the manager. */
import { execFile } from 'node:child_process';
import { mkdtemp, open, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { errorMessage, NyxError, t } from '@nyx/foundation';
import { COLLECTION_MS_MAX } from '@nyx/report/contract';

const NYXCTL_PROGRAM = fileURLToPath(new URL('../../../cli/src/nyxctl.ts', import.meta.url));
const HEAP_LIMIT = '--max-old-space-size=1024';

async function runReport(ringSocket: string, hours: number): Promise<Readable> {
  const directory = await mkdtemp(join(tmpdir(), 'nyx-report-'));
  try {
    const path = join(directory, 'report.tar.gz');
    const words = [HEAP_LIMIT, NYXCTL_PROGRAM, 'report', path, `--since=${hours}h`, `--ring-socket=${ringSocket}`];
    await promisify(execFile)(process.execPath, words, { timeout: COLLECTION_MS_MAX, killSignal: 'SIGKILL' });
    return (await open(path)).createReadStream();
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

/** Returns the archive, whose file is already unlinked. Rejects with `NYX_API_REPORT_FAILED`. */
export const createReport = (ringSocket: string, hours: number): Promise<Readable> =>
  runReport(ringSocket, hours).catch((cause: unknown) => {
    throw new NyxError('NYX_API_REPORT_FAILED', t`The report could not be created: ${errorMessage(cause)}`, { cause });
  });
