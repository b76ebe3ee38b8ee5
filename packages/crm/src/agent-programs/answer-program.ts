/** Dispatches a call of a Pacemaker-compatible command to its handler, and maps errors to exit codes. */
import { isNyxError, type NyxErrorCode, toEnglish } from '@nyx/foundation';
import { attributeUpdater, crmAttribute, failCounts, promotionProgram } from './attribute-programs.ts';
import { cibQuery } from './cib-program.ts';
import { PROGRAM_EXIT } from './exit-codes.ts';
import { fencingProgram } from './fencing-program.ts';
import { crmNode, errorMeanings, versionProgram } from './node-programs.ts';
import {
  type AgentProgram,
  type ProgramAnswer,
  type ProgramCall,
  type ProgramCluster,
  ProgramFailure,
} from './program-call.ts';
import { claimLatestData, releaseLatestData } from './replication-programs.ts';
import { crmResource, crmSimulate } from './resource-programs.ts';
import { crmStatus } from './status-program.ts';

export const PROGRAMS: ReadonlyMap<string, AgentProgram> = new Map([
  ['attrd_updater', attributeUpdater],
  ['cibadmin', cibQuery],
  ['crm_attribute', crmAttribute],
  ['crm_error', errorMeanings],
  ['crm_failcount', failCounts],
  ['crm_master', promotionProgram],
  ['crm_mon', crmStatus],
  ['crm_node', crmNode],
  ['crm_resource', crmResource],
  ['crm_simulate', crmSimulate],
  ['drbd-fence-peer', claimLatestData],
  ['drbd-unfence-peer', releaseLatestData],
  ['pacemakerd', versionProgram],
  ['stonith_admin', fencingProgram],
]);

/**
 * Programs that need a running Pacemaker and that Nyx does not provide. Their calls reach the manager too, so that it can
 * report them.
 */
const REFUSED_PROGRAMS = ['crm', 'crm_shadow', 'crm_standby', 'crm_ticket', 'crm_verify', 'crmadmin', 'pcs'];

/** The command names that agents can call. */
export const PROGRAM_NAMES: readonly string[] = [...PROGRAMS.keys(), ...REFUSED_PROGRAMS];

const EXIT_CODES: Partial<Record<NyxErrorCode, number>> = {
  NYX_CLUSTER_NOT_READY: PROGRAM_EXIT.disconnected,
  NYX_CLUSTER_OUTCOME_UNKNOWN: PROGRAM_EXIT.disconnected,
  NYX_CLUSTER_ATTRIBUTE_UNFIT: PROGRAM_EXIT.usage,
  NYX_CLUSTER_UNKNOWN_NODE: PROGRAM_EXIT.noHost,
  NYX_CLUSTER_UNKNOWN_RESOURCE: PROGRAM_EXIT.noSuch,
};

/** Runs the command. Never rejects: every failure becomes an exit code and a message on stderr. */
export async function answerProgram(call: ProgramCall, cluster: ProgramCluster): Promise<ProgramAnswer> {
  const program = PROGRAMS.get(call.program);
  try {
    if (!program) throw new ProgramFailure(PROGRAM_EXIT.usage, 'Nyx does not provide this command');
    return { exitCode: PROGRAM_EXIT.ok, stdout: await program(call, cluster), stderr: '' };
  } catch (error) {
    const { exitCode, message } = failureOf(error);
    const line = `${call.program}: ${message}`;
    if (exitCode !== PROGRAM_EXIT.usage) return { exitCode, stdout: '', stderr: `${line}\n` };
    const stderr = `${line}; see docs/reference/agent-programs.md\n`;
    return { exitCode, stdout: '', stderr, refusal: toEnglish(line) };
  }
}

function failureOf(error: unknown): Pick<ProgramFailure, 'exitCode' | 'message'> {
  if (error instanceof ProgramFailure) return error;
  if (!isNyxError(error)) return { exitCode: PROGRAM_EXIT.error, message: String(error) };
  const exitCode = EXIT_CODES[error.code] ?? PROGRAM_EXIT.error;
  // Agents search for "not connected" to distinguish an unreachable cluster from an unset attribute.
  const away = exitCode === PROGRAM_EXIT.disconnected ? 'not connected: ' : '';
  return { exitCode, message: `${away}${error.message} (${error.code})` };
}
