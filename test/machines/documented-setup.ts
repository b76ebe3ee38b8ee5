/**
 * Reads setup commands from the documentation, so that the tests run exactly what the guides say. Only timeouts are
 * increased: one second of work can take a guest on a busy host a minute.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isMap, parseDocument, visit } from 'yaml';
import { REPOSITORY } from './image.ts';

/** Returns the code block of `page` whose first line is a comment starting with `title`, without that line. */
export function documentedBlock(page: string, title: string): string {
  const text = readFileSync(join(REPOSITORY, 'docs', page), 'utf8');
  const blocks = [...text.matchAll(/^ *```\w+\n *# ([^\n]*)\n(.*?)^ *```$/gms)];
  const [, , block] = blocks.find(([, first]) => first?.startsWith(title)) ?? [];
  if (block === undefined) throw new Error(`docs/${page} has no code block with the title "${title}"`);
  return block;
}

/**
 * Returns the command lines of a code block in `docs/getting-started.md`, or in the fencing guide if `title` mentions a
 * virtual machine.
 */
export const guideLines = (title: string): readonly string[] =>
  documentedBlock(title.includes('virtual machine') ? 'guides/fencing.md' : 'getting-started.md', title)
    .trim()
    .split('\n');

/**
 * Runs the code block with the given `title` on `host`, and returns its output. A command that writes a secret gets
 * that secret on stdin; any other command gets "y".
 */
export async function runGuideBlock(
  host: { must(commands: string): Promise<string> },
  title: string,
  secrets: Readonly<Record<string, string>>,
  adaptCommand: (line: string) => string,
): Promise<string> {
  let output = '';
  for (const line of guideLines(title)) {
    const [, secret] = /secret set (\w+)$/.exec(line) ?? [];
    output += `${await host.must(`echo '${secret === undefined ? 'y' : secrets[secret]}' | ${adaptCommand(line)}`)}\n`;
  }
  return output;
}

const LONG_TIMEOUT = '10min';

/** Returns the configuration with timeouts and intervals long enough for a slow guest. */
export function withLongTimeouts(configuration: string, monitorSeconds: number): string {
  const document = parseDocument(configuration);
  visit(document, {
    Map(_, map) {
      const agent = map.get('agent');
      if (typeof agent !== 'string') return;
      if (agent.startsWith('fence_')) {
        map.set('timeout', LONG_TIMEOUT);
        const parameters = map.get('parameters');
        // `power_timeout` keeps its default, because it is the length of a turn in the first fence race.
        if (isMap(parameters)) for (const name of ['shell_timeout', 'login_timeout']) parameters.set(name, '300');
      } else {
        map.set(
          'operations',
          document.createNode(slowOperations(agent === 'ocf:linbit:drbd', monitorSeconds), {
            aliasDuplicateObjects: false,
          }),
        );
      }
    },
  });
  return document.toString();
}

/** Returns the configuration with the given timeout for demoting and stopping the DRBD resource `data`. */
export function withDiskStopTimeout(configuration: string, timeout = LONG_TIMEOUT): string {
  const document = parseDocument(configuration);
  for (const operation of ['demote', 'stop'])
    document.setIn(['resources', 'data', 'primitive', 'operations', operation, 'timeout'], timeout);
  return document.toString();
}

function slowOperations(isPromotable: boolean, monitorSeconds: number): Record<string, unknown> {
  const longTimeout = { timeout: LONG_TIMEOUT };
  const operations = { start: longTimeout, stop: longTimeout };
  if (!isPromotable) return { ...operations, monitor: { interval: `${monitorSeconds}s`, ...longTimeout } };
  const monitor = [
    { role: 'Promoted', interval: `${monitorSeconds}s`, ...longTimeout },
    { role: 'Unpromoted', interval: `${monitorSeconds + 1}s`, ...longTimeout },
  ];
  return { ...operations, promote: longTimeout, demote: longTimeout, notify: longTimeout, monitor };
}
