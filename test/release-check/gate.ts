/** The release gate: the steps that must pass on the commit of each release. */
import { RECIPES } from '../slow-parts.ts';
import { type Step, step, suite } from './steps.ts';

/** After a failure, only one part has to be repeated. */
const SLOW_PARTS = [1, 2, 3];

/** The short steps come first, so that their failures are known early. */
export const GATE: readonly Step[] = [
  step('generated-files', 1, 'pnpm gen --check'),
  step('lint', 2, 'pnpm lint'),
  step('site', 1, 'pnpm site build'),
  { ...step('audit', 1, 'pnpm audit --prod'), unavailable: /The audit endpoint .*/ },
  suite(step('quick-suite', 8, 'pnpm test')),
  { ...step('without-root', 1, 'test/without-root.sh --mode quick --project agents'), maySkip: /./ },
  step('simulated-suite', 10, 'pnpm test simulated'),
  step('drbd', 8, 'pnpm e2e drbd'),
  // The slow suite includes the packages, a rolling upgrade, the console and one adoption.
  ...SLOW_PARTS.map((part) =>
    suite(step(`slow-suite-${part}`, 18, `NYX_TEST_ANSIBLE=all pnpm test slow --shard=${part}/${SLOW_PARTS.length}`)),
  ),
  step('one-recipe', 2, `pnpm test slow ${RECIPES}`),
];
