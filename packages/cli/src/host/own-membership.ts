/**
 * Recognizes that this host is a cluster member, so that a command for new hosts never advises dismantling it.
 */

import { existsSync } from 'node:fs';
import { readConfiguration } from '@nyx/config';
import { marked, NyxError } from '@nyx/foundation';
import { readDocumentBytes } from '../arguments/document-file.ts';
import type { CommandContext } from '../command.ts';
import { CONFIGURATION_FILE, hasClusterState, RESET_NODE_COMMAND } from './node-files.ts';

/** The advice for an operator who may have run `restore` or one of its relatives to undo a change. */
export const UNDO_ADVICE = marked`To undo a configuration change, run \`nyxctl config history\`, then \`nyxctl config rollback VERSION\`.`;

/** Returns the configuration in this host's file, or `null` if the file is missing or invalid. */
export function ownConfiguration() {
  const read = readConfiguration(
    existsSync(CONFIGURATION_FILE) ? readDocumentBytes(CONFIGURATION_FILE) : '',
    CONFIGURATION_FILE,
  );
  return read.ok ? read.configuration : null;
}

/** Returns the sentence that says that this host is a member, with the cluster's name if it is known. */
export function memberSentence(cluster: string | undefined = ownConfiguration()?.cluster): string {
  return `This host is already a member of ${cluster === undefined ? 'a cluster' : `cluster ${cluster}`}.`;
}

/** Returns `NYX_CLI_ALREADY_MEMBER`. `advice` follows the advice on undoing a change. */
export const memberError = (message: string, advice = ''): NyxError =>
  new NyxError('NYX_CLI_ALREADY_MEMBER', message, { remedy: `${UNDO_ADVICE} ${advice}`.trimEnd() });

/** Tells the operator that a repeated command only resumes, and uses neither its arguments nor its input. */
export function noteMembership({ terminal }: CommandContext, consequence: string): void {
  terminal.note(`${memberSentence()} ${consequence}`);
  terminal.note(UNDO_ADVICE);
}

/**
 * Throws `NYX_CLI_ALREADY_MEMBER` if nyxd runs on this host, or if the host has a configuration or a stored state. A reset
 * is offered only while nyxd is stopped, because only then can the host be a former member.
 */
export async function refuseMember(context: CommandContext): Promise<void> {
  const ring = await context.ringStatus().catch(() => null);
  const hasFile = existsSync(CONFIGURATION_FILE);
  if (ring) {
    const repair = marked`${CONFIGURATION_FILE} is missing, so nyxd would not start again. Put it back: [[nyxctl config show --output ${CONFIGURATION_FILE}]]`;
    throw memberError(`${memberSentence(ring.cluster)} nyxd is running.`, hasFile ? '' : repair);
  }
  if (!hasFile && !hasClusterState()) return;
  const start = hasFile ? 'start nyxd' : `copy ${CONFIGURATION_FILE} from another node, and start nyxd`;
  throw memberError(
    `${memberSentence()} nyxd is not running.`,
    marked`For that, first ${start}. Only if this host was removed from the cluster, or you are restoring the whole cluster, erase its key, secrets and state: [[${RESET_NODE_COMMAND}]]`,
  );
}

/** Names the ports that this node's peers must reach. */
export function ownPorts(): string {
  const configuration = ownConfiguration();
  if (!configuration) return 'the ports of Nyx';
  const { ring, api } = configuration.ports;
  const last = ring + (configuration.nodes[0]?.links.length ?? 1) - 1;
  return `${last > ring ? `UDP ports ${ring}-${last}` : `UDP port ${ring}`} and TCP port ${api}`;
}
