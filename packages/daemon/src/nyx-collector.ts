/**
 * Entry point of the process that collects this node's part of a report. nyxd passes the request, the time of its
 * arrival, and its own arguments.
 */
import { setOomScoreAdjustment } from '@nyx/foundation/files';
import { answerReportRequest } from '@nyx/report/collector';
import { readCommandLine } from './command-line.ts';

// A report is less important than any service, so it must not inherit the protection of nyxd.
setOomScoreAdjustment(1000);
const [request = '', arrivedMs, ...words] = process.argv.slice(2);
await answerReportRequest(request, Number(arrivedMs), readCommandLine(words)).catch((error: unknown) => {
  process.stderr.write(`nyx-collector: ${String(error)}\n`);
  process.exit(1);
});
process.exit(0);
