/** In CI properties are tried on the same values each time, so that its verdict is about the change. Elsewhere each run draws new ones. */
import fc from 'fast-check';

if (process.env.CI) fc.configureGlobal({ seed: 1 });
