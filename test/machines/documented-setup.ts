/**
 * Takes what a virtual machine is set up with from the documentation, so that its pages say exactly what was run. Only times are
 * longer here: without hardware acceleration a second of the machine's work may take a minute.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isMap, parseDocument, visit } from 'yaml';
import { REPOSITORY } from './image.ts';

/** The block of code on `page` that begins with a comment, which begins with `title`; without that line. */
export function documentedBlock(page: string, title: string): string {
  const text = readFileSync(join(REPOSITORY, 'docs', page), 'utf8');
  const blocks = [...text.matchAll(/^```\w+\n# ([^\n]*)\n(.*?)^```$/gms)];
  const [, , block] = blocks.find(([, first]) => first?.startsWith(title)) ?? [];
  if (block === undefined) throw new Error(`docs/${page} has no block of code with the title "${title}"`);
  return block;
}

/** The lines of a block of `docs/getting-started.md`, each as a person types it. */
export const firstHourLines = (title: string): readonly string[] =>
  documentedBlock(title.includes('virtual machine') ? 'guides/fencing.md' : 'getting-started.md', title)
    .trim()
    .split('\n');

/** Types a block of that page, and answers what its commands ask: with the secret of that name, or with yes. Returns what they print. */
export async function typeFirstHour(
  host: { must(commands: string): Promise<string> },
  title: string,
  secrets: Readonly<Record<string, string>>,
  asHere: (line: string) => string,
): Promise<string> {
  let output = '';
  for (const line of firstHourLines(title)) {
    const [, secret] = /secrets\/(\w+)$/.exec(line) ?? [];
    output += `${await host.must(`echo '${secret === undefined ? 'y' : secrets[secret]}' | ${asHere(line)}`)}\n`;
  }
  return output;
}

const PATIENCE = '10min';

/** On a machine that is busy besides, a round trip takes seconds, and heartbeats leave no time for anything else. */
const PATIENT_TIMING = {
  profile: 'wide-area',
  'heartbeat-interval': '3s',
  'suspicion-timeout': '60s',
  'token-timeout': '90s',
  'token-retransmit': '15s',
  'join-timeout': '5s',
  'consensus-timeout': '100s',
  'merge-interval': '20s',
};

/** The same configuration, with times that a slow machine can keep. */
export function withPatience(configuration: string): string {
  const document = parseDocument(configuration);
  document.set('timing', PATIENT_TIMING);
  visit(document, {
    Map(_, map) {
      const agent = map.get('agent');
      if (typeof agent !== 'string') return;
      if (agent.startsWith('fence_')) {
        map.set('timeout', PATIENCE);
        const parameters = map.get('parameters');
        if (isMap(parameters))
          for (const name of ['power_timeout', 'shell_timeout', 'login_timeout']) parameters.set(name, '300');
      } else {
        map.set(
          'operations',
          document.createNode(patientOperations(agent === 'ocf:linbit:drbd'), { aliasDuplicateObjects: false }),
        );
      }
    },
  });
  return document.toString();
}

function patientOperations(isPromotable: boolean): Record<string, unknown> {
  const patient = { timeout: PATIENCE };
  const operations = { start: patient, stop: patient };
  if (!isPromotable) return { ...operations, monitor: { interval: '30s', ...patient } };
  const monitor = [
    { role: 'Promoted', interval: '30s', ...patient },
    { role: 'Unpromoted', interval: '31s', ...patient },
  ];
  return { ...operations, promote: patient, demote: patient, notify: patient, monitor };
}
