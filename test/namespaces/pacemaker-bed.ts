/** Starts and stops a Pacemaker cluster on the nodes of a lab, in addition to nyxd. */
import type { Lab } from '../../tools/lab/lab-client.ts';
import { BEGIN_COROSYNC, pacemakerFiles } from '../../tools/lab/pacemaker.ts';
import { findProgram } from '../../tools/lab/packages.ts';
import { canMakeNodes } from './permission.ts';

const PROGRAMS = ['corosync', 'pacemakerd', 'crm_resource', 'cibadmin'];

function reasonAgainst(): string | null {
  if (process.getuid?.() !== 0) return 'Pacemaker needs several user ids, which only root can map into a node';
  const missing = PROGRAMS.filter((program) => findProgram(program) === null);
  return missing.length > 0 ? `${missing.join(', ')} are missing (Debian's packages corosync and pacemaker)` : null;
}

const reason = canMakeNodes ? reasonAgainst() : null;
if (reason !== null) process.stderr.write(`the tests with Pacemaker are skipped: ${reason}\n`);

/** True if the lab's nodes can run Pacemaker on this machine. */
export const canRunPacemaker = canMakeNodes && reason === null;

const BEGIN = `${BEGIN_COROSYNC}
setsid pacemakerd >/var/log/pacemaker/output 2>&1 </dev/null &
`;

/** Stops Pacemaker before Corosync, as systemd does. */
const END = `for program in pacemakerd corosync; do
  pkill -TERM -x "$program"
  while pgrep -x "$program" >/dev/null; do sleep 0.1; done
done
`;

async function onEachNode(lab: Lab, nodes: readonly string[], command: readonly string[]): Promise<void> {
  const results = await Promise.all(nodes.map((node) => lab.exec(node, command)));
  const failed = results.find(({ status }) => status !== 0);
  if (failed) throw new Error(`a Pacemaker command failed on a lab node: ${failed.stderr}`);
}

export function beginPacemaker(lab: Lab, nodes: readonly string[]): Promise<void> {
  const { corosync, cib } = pacemakerFiles({ nodes: nodes.length, fencing: false });
  return onEachNode(lab, nodes, ['sh', '-c', BEGIN, 'sh', corosync, cib]);
}

export const endPacemaker = (lab: Lab, nodes: readonly string[]): Promise<void> =>
  onEachNode(lab, nodes, ['sh', '-c', END]);
