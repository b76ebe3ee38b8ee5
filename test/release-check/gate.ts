/** The release gate: the steps that must pass on the commit of each release. */
import { type Step, step, suite } from './steps.ts';

const PACKAGE_TESTS = ['package', 'package-metadata', 'rpm-package', 'sbom'].map(
  (name) => `test/namespaces/${name}.test.ts`,
);
const UPGRADE_TEST = 'test/namespaces/upgrade.test.ts';

export const SLOW_FILES_OF_GATE: readonly string[] = [...PACKAGE_TESTS, UPGRADE_TEST];

/** The short steps come first, so that their failures are known early. */
export const GATE: readonly Step[] = [
  step('generated-files', 1, 'pnpm gen --check'),
  step('lint', 2, 'pnpm lint'),
  step('site', 1, 'pnpm site build'),
  { ...step('audit', 1, 'pnpm audit'), unavailable: /The audit endpoint .*/ },
  suite(step('quick-suite', 8, 'pnpm test')),
  step('simulated-suite', 10, 'pnpm test simulated'),
  step('drbd', 8, 'pnpm e2e drbd'),
  step('packages', 6, `pnpm test slow ${PACKAGE_TESTS.join(' ')}`),
  step('upgrade', 7, `pnpm test slow ${UPGRADE_TEST}`),
];
