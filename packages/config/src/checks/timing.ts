/** Checks that the timing values are consistent, using the membership layer's rules if the caller supplies them. */
import { t, translated } from '@nyx/foundation';
import { ringWatchdog, timing } from '../document/to-configuration.ts';
import { TIMING_KEYS } from '../model/timing-keys.ts';
import type { CheckContext } from './check-context.ts';

export function checkRingTiming({ document, places, problems, surroundings }: CheckContext): void {
  const { checkTiming: problemOf } = surroundings;
  if ((document.timing === undefined && document.watchdog === undefined) || !problemOf) return;
  const timings = timing(document.timing ?? 'default');
  const alone = problemOf(timings, null);
  const problem = alone ?? problemOf(timings, ringWatchdog(document)?.timeoutMs ?? null);
  if (problem === null) return;
  problems.report(places.key([alone === null ? 'watchdog' : 'timing']), {
    code: 'NYX_CONFIG_TIMING',
    message: t`the timing settings are inconsistent: ${inKeys(translated(problem))}`,
    remedy:
      alone === null
        ? t`Raise the watchdog's \`timeout\` to at least the minimum that the error states.`
        : t`Change the timing setting that the error names, or use an unmodified profile: fast, default, wide-area or vm.`,
  });
}

/** Replaces the internal timing names in a message with the configuration keys that operators know. */
const inKeys = (problem: string): string =>
  TIMING_KEYS.reduce((words, [key, name]) => words.replaceAll(name, `\`${key}\``), problem);
