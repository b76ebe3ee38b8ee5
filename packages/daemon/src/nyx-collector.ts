/**
 * Entry point of the process that collects this node's part of a report. nyxd passes the request, the time of its
 * arrival, and its own arguments.
 */
import { answerReportRequest } from '@nyx/report/collector';
import { readCommandLine } from './command-line.ts';

const [request = '', arrivedMs, ...words] = process.argv.slice(2);
await answerReportRequest(request, Number(arrivedMs), readCommandLine(words)).catch((error: unknown) => {
  process.stderr.write(`nyx-collector: ${String(error)}\n`);
  process.exit(1);
});
process.exit(0);
