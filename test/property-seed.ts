/**
 * In CI, property tests use a fixed seed, so that the result depends only on the change under test. Elsewhere each run
 * uses a new seed.
 */
import * as fc from 'fast-check';

if (process.env.CI) fc.configureGlobal({ seed: 1 });
