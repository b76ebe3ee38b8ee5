/**
 * Writes numbered lines to the DRBD volume during a fault, and acknowledges each line once it is synced, in order to
 * detect lost writes. The acknowledgments leave the guest over the management network, which no fault cuts.
 */
import { activeFirst, servedFile } from './disk-checks.ts';
import { DEADLINE_MS, report } from './findings.ts';
import { type Pair, until } from './machine.ts';

const GO_ON = '/run/write-lines';
const LINES_BEFORE_FAULT = 10;

/** The file exists only on the volume, so the writer exits when the volume is unmounted. */
const WRITER = `use Fcntl; $| = 1;
for (my $n = 1; -e '${GO_ON}'; $n++) {
  sysopen(my $file, $ARGV[0], O_WRONLY | O_APPEND | O_SYNC) or last;
  syswrite($file, "$n\\n") == length "$n\\n" or last;
  close $file;
  print "$n\\n";
  select undef, undef, undef, 0.1;
}`;

/** The acknowledged lines of each file. */
const acknowledged = new Map<string, string>();

/** Runs `fault` while writing, and then checks that the service has every line acknowledged during any fault. */
export async function whileWriting([holder, other]: Pair, fault: () => Promise<void>): Promise<void> {
  const name = `lines-${acknowledged.size}`;
  await holder.must(`: >/srv/nyx/${name} && sync -f /srv/nyx && : >${GO_ON}`);
  const writer = holder.run(`perl - /srv/nyx/${name}`, WRITER);
  await until('the writer has started', DEADLINE_MS, async () =>
    (await servedFile(name))?.includes(`${LINES_BEFORE_FAULT}\n`) ? true : null,
  );
  await fault();
  await holder.must(`rm -f ${GO_ON}`);
  const { stdout } = await writer;
  acknowledged.set(name, stdout);
  const [next] = await activeFirst([holder, other]);
  let isWhole = stdout !== '';
  for (const [file, lines] of acknowledged)
    isWhole &&= `${await next.must(`cat /srv/nyx/${file}`)}\n`.startsWith(lines);
  report('no acknowledged write was lost', isWhole, `${stdout.split('\n').length - 1} lines acknowledged`);
}
