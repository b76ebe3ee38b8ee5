/**
 * The builds of resource-agents whose scripts the built-in agents have been compared with. CONTRIBUTING.md explains how
 * to add one.
 */

export type ScriptVersion = '4.12' | '4.16';

interface KnownBuild {
  readonly version: ScriptVersion;
  /** The Debian release from which the parity test downloads the package. */
  readonly suite: string;
  /** For each agent type, the SHA-256 of its script followed by its {@link sourcedLibraries}. */
  readonly digests: Readonly<Record<string, string>>;
}

export const KNOWN_BUILDS: readonly KnownBuild[] = [
  {
    // Package version 1:4.12.0-2
    version: '4.12',
    suite: 'bookworm',
    digests: {
      Filesystem: '1857b3fdada2849cc030b31c57e0b561da90e10c0efaa653b596f4283a6f4859',
      IPaddr2: 'a69560046ae6969289e21a761a3a089d53eecdd08122e9e34c302845f4f8ee95',
      nginx: 'f8f7f894017c5be02cb5916b429e9fd18d345ea5538595dee3b22842795fe42a',
    },
  },
  {
    // Package version 1:4.16.0-3+deb13u2
    version: '4.16',
    suite: 'trixie',
    digests: {
      Filesystem: '154efa6afe9c51c9439f4d81ac1227bbacb9becab279d5be794e3889ed8306bc',
      IPaddr2: 'c123bc9f787250c74b9d3494960d22cbe17da940b30020671af7c0fc7fb10dd6',
      nginx: 'b5f9fd761465549915a72fc2061db9f0c1df26d361d9ccc7990183c0aff3e442',
    },
  },
];

const COMMON_LIBRARIES = [
  'ocf-shellfuncs',
  'ocf-binaries',
  'ocf-returncodes',
  'ocf-directories',
  'ocf-rarun',
  'ocf-distro',
];

/** Returns the shell libraries that the agent's script loads, directly or indirectly, relative to the OCF root. */
export const sourcedLibraries = (type: string): readonly string[] =>
  [...COMMON_LIBRARIES, ...(type === 'IPaddr2' ? ['findif.sh'] : [])].map((name) => `lib/heartbeat/${name}`);

/** DRBD's agent, followed by its own library, relative to the OCF root. */
export const DRBD_SCRIPT_FILES = ['resource.d/linbit/drbd', 'resource.d/linbit/drbd.shellfuncs.sh'];

/** The SHA-256 of the {@link DRBD_SCRIPT_FILES} in drbd-utils 9.22.0, which both Debian 12 and Debian 13 have. */
export const KNOWN_DRBD_DIGEST = '9bbe376d7447d42a9b2ede03cac1babdf89b79a09706f15adf257f7d36336081';
