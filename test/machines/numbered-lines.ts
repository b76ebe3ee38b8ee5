/**
 * Writes numbered lines to the DRBD volume during a fault, and acknowledges each line once it is synced, in order to
 * detect lost writes.
 */
import { activeFirst } from './disk-checks.ts';
import { DEADLINE_MS, report } from './findings.ts';
import { type Pair, until } from './machine.ts';

/** This directory exists only on the DRBD volume, so the writer fails and exits when the volume is unmounted. */
const DIRECTORY = '/srv/nyx/lines';
const GO_ON = '/run/write-lines';

/** Runs `fault` while writing, and then checks that the active machine has every acknowledged line. */
export async function whileWriting(
  [holder, other]: Pair,
  name: string,
  fault: () => Promise<void>,
  { pauseSeconds, linesBefore } = { pauseSeconds: 1, linesBefore: 3 },
): Promise<void> {
  const file = `${DIRECTORY}/${name}`;
  await holder.must(`mkdir -p ${DIRECTORY} && : >${file} && sync -f ${file} && touch ${GO_ON}`);
  const writer = holder.run(
    `n=1; while [ -e ${GO_ON} ] && echo $n >>${file} && sync ${file}; do echo $n; n=$((n + 1)); sleep ${pauseSeconds}; done`,
  );
  await until(
    'the writer has started',
    DEADLINE_MS,
    async () => (await holder.run(`grep -x ${linesBefore} ${file}`)).stdout || null,
  );
  await fault();
  await holder.must(`rm -f ${GO_ON}`);
  const acknowledged = (await writer).stdout.trim();
  const [next] = await activeFirst([holder, other]);
  const isWhole = acknowledged !== '' && (await next.must(`cat ${file}`)).startsWith(acknowledged);
  report('no acknowledged write was lost', isWhole, `${acknowledged.split('\n').length} lines acknowledged`);
}
