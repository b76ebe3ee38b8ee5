/** The version of the running program. Its only source is the root package.json. */
import { createRequire } from 'node:module';

/** `deploy/install` compiles the version into the bundles, so a process keeps it while an upgrade replaces the files. */
declare const NYX_BUILD_VERSION: string | undefined;

/** The output of `deploy/version` in an installation; the version in package.json when Nyx runs from its sources. */
export const VERSION: string =
  typeof NYX_BUILD_VERSION === 'string'
    ? NYX_BUILD_VERSION
    : createRequire(import.meta.url)('../../../package.json').version;
