/** Runs system programs and collects their output. */
import { spawn } from 'node:child_process';
import { NyxError } from '@nyx/foundation';

export interface CommandResult {
  /** The exit status, or 1 if the program was killed by a signal. */
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a program to completion. Never rejects: a missing program gives status 127. */
export function runCommand(program: string, args: readonly string[], input = ''): Promise<CommandResult> {
  return new Promise((resolve) => {
    const child = spawn(program, args, { stdio: ['pipe', 'pipe', 'pipe'] });
    let stdout = '';
    let stderr = '';
    child.stdout.on('data', (chunk) => {
      stdout += chunk;
    });
    child.stderr.on('data', (chunk) => {
      stderr += chunk;
    });
    child.on('error', (error) => resolve({ status: 127, stdout, stderr: String(error.message) }));
    child.on('close', (code) => resolve({ status: code ?? 1, stdout, stderr }));
    child.stdin.on('error', () => {});
    child.stdin.end(input);
  });
}

/** Like {@link runCommand}, but returns stdout, and rejects with the program's output if it fails. */
export async function requireCommand(program: string, args: readonly string[], input = ''): Promise<string> {
  const result = await runCommand(program, args, input);
  if (result.status !== 0) {
    const said = result.stderr.trim() || result.stdout.trim() || 'nothing';
    throw new NyxError('NYX_LAB_COMMAND_FAILED', `${program} ${args.join(' ')} failed: ${said}`, {
      data: { program, status: result.status },
    });
  }
  return result.stdout;
}

/**
 * Returns the result of a command on a node. Throws if its output has the marks of a message that Nyx has not rendered,
 * unless the command reads the state directory, where messages are stored with their marks.
 */
export function withoutMessageMarks(command: string, result: CommandResult): CommandResult {
  const line = `${result.stdout}\n${result.stderr}`
    .split('\n')
    .find((each) => /\p{Noncharacter_Code_Point}/u.test(each));
  if (line === undefined || command.includes('/var/lib/nyx')) return result;
  throw new Error(`${command} printed a message that was not rendered: ${line}`);
}
