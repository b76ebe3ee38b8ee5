/** `stonith_admin`: fences a node, or lists completed and pending fencing actions. */
import { parseDurationMs } from '@nyx/foundation';
import { PROGRAM_EXIT } from './exit-codes.ts';
import { nodeNamed } from './known-names.ts';
import { parseProgramOptions, unsupportedCall } from './option-words.ts';
import { type AgentProgram, type FencingRecord, type ProgramCluster, ProgramFailure } from './program-call.ts';
import { element, programResult, type XmlElementText } from './xml-text.ts';

export const fencingProgram: AgentProgram = async ({ program, words }, cluster) => {
  const options = parseProgramOptions(words, {
    flags: { verbose: 'V verbose', quiet: 'q quiet' },
    values: {
      off: 'F fence',
      reboot: 'B reboot',
      history: 'H history',
      tolerance: 'tolerance',
      timeout: 't timeout',
      tag: 'T tag',
      format: 'output-as',
    },
  });
  const history = options.get('history');
  if (history !== undefined) {
    if (options.get('format') !== 'xml')
      throw unsupportedCall(
        'Nyx does not support --history without --output-as=xml (use nyxctl events for readable output)',
      );
    return programResult(program, words, [await fencingHistory(cluster, history)]);
  }
  const target = options.get('off') ?? options.get('reboot');
  if (target === undefined)
    throw unsupportedCall('Nyx does not support stonith_admin without --fence, --reboot or --history');
  const tolerance = options.get('tolerance') ?? '0s';
  const toleranceMs = parseDurationMs(/^\d+$/.test(tolerance) ? `${tolerance}s` : tolerance);
  if (toleranceMs === null) throw new ProgramFailure(PROGRAM_EXIT.usage, `${tolerance} is not a valid duration`);
  const { model } = await cluster.known();
  await cluster.fence(nodeNamed(model, target), toleranceMs);
  return '';
};

/** Returns the fencing history of one node, or of all nodes for `*`, newest first. */
async function fencingHistory(cluster: ProgramCluster, asked: string): Promise<XmlElementText> {
  const { model } = await cluster.known();
  const target = asked === '*' ? null : nodeNamed(model, asked);
  const events = cluster.fencingRecords().filter((each) => target === null || each.target === target);
  return element('list', { name: 'Fencing history', count: events.length }, events.map(eventElement));
}

const eventElement = ({ target, action, by, state, at }: FencingRecord): XmlElementText =>
  element('fence_event', {
    action,
    target,
    client: 'nyx',
    origin: by ?? '',
    status: state,
    ...(state === 'pending' ? { 'extended-status': 'pending' } : { delegate: by ?? '', completed: at }),
  });
