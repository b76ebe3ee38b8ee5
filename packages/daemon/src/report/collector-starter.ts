/**
 * Starts a collector process when `nyxctl report` asks for this node's part. The ring process does this, because a
 * report is needed most when the manager is down. It neither parses the request nor reads the collected data.
 */
import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { Log } from '@nyx/foundation';
import { type GroupHandle, ringConnections } from '@nyx/membership/client';
import { COLLECTION_MS_MAX, failureMessage, REPORT_GROUP, REQUEST_PREFIX } from '@nyx/report/contract';

const COLLECTOR_PROGRAM = fileURLToPath(new URL('../nyx-collector.ts', import.meta.url));
const HEAP_LIMIT = '--max-old-space-size=512';
/** The collector of the previous report may still be exiting when the next request arrives. */
const COLLECTORS_MAX = 2;
const REQUEST_BYTES_MAX = 1024;

/** Answers report requests until `signal` is aborted. `commandLine` holds the arguments of nyxd. */
export async function serveReports(
  socketPath: string,
  commandLine: readonly string[],
  signal: AbortSignal,
  log: Log,
): Promise<void> {
  let running = 0;
  const answer = async (group: GroupHandle, request: string): Promise<void> => {
    running += 1;
    const failure =
      running > COLLECTORS_MAX
        ? 'other reports are being collected'
        : await runCollector([request, String(Date.now()), ...commandLine], signal).catch(String);
    running -= 1;
    if (failure === null) return;
    log.log('warn', "could not collect this node's part of a report", { reason: failure });
    await group.multicast(Buffer.from(failureMessage(request, failure)));
  };
  for await (const client of ringConnections({ socketPath, signal })) {
    try {
      const group = await client.join(REPORT_GROUP);
      for await (const event of group.events) {
        if (event.type !== 'message' || event.payload.length > REQUEST_BYTES_MAX) continue;
        const text = Buffer.from(event.payload).toString('utf8');
        if (text.startsWith(REQUEST_PREFIX)) answer(group, text).catch(() => {});
      }
    } catch (error) {
      log.log('debug', 'lost the connection to the process group for reports', { reason: String(error) });
    }
  }
}

/** Resolves with the reason why the collector failed, or with `null`. */
function runCollector(words: readonly string[], signal: AbortSignal): Promise<string | null> {
  return new Promise((resolve, reject) => {
    spawn(process.execPath, [HEAP_LIMIT, COLLECTOR_PROGRAM, ...words], {
      stdio: ['ignore', 'ignore', 'inherit'],
      timeout: COLLECTION_MS_MAX,
      killSignal: 'SIGKILL',
      signal,
    })
      .on('error', reject)
      .on('exit', (code, killedBy) =>
        resolve(code === 0 ? null : `the collector ended with ${killedBy ?? `exit status ${code}`}`),
      );
  });
}
