import type { ErrorDescription } from './error-description.ts';

/** Errors of the witness's store and of the witness server. */
export const WITNESS_ERRORS = {
  NYX_WITNESS_UNREACHABLE: {
    meaning: 'The witness did not answer in time. A write may still take effect.',
    remedy: 'Check that the witness is running and that this node can reach its port.',
  },
  NYX_WITNESS_UNTRUSTED: {
    meaning: 'The certificate of the witness could not be verified. No credentials were sent.',
    remedy: 'Check the fingerprint or the CA file of the witness.',
  },
  NYX_WITNESS_DENIED: {
    meaning: 'The credentials for the witness are missing, wrong or lack a permission.',
    remedy: "Correct the witness's secret: [[nyxctl secret set NAME]]",
  },
  NYX_WITNESS_FULL: {
    meaning: 'The witness refused a write because its disk or quota is full.',
    remedy: 'Free space on the witness.',
  },
  NYX_WITNESS_UNUSABLE: {
    meaning: 'The URL of the witness is wrong, or the store reported an error.',
    remedy: "Check the URL and the backend of the witness, and the store's log.",
  },
  NYX_WITNESS_UNSAFE: {
    meaning: 'The store does not implement compare-and-swap correctly, so both nodes could win.',
    remedy: 'Upgrade the store, or use another one.',
  },
  NYX_WITNESS_NOT_ADDED: {
    meaning: 'A node could not test the new witness or store its credentials. The configuration is unchanged.',
    remedy: 'Check with `nyxctl status` that both nodes are online, and run the command again.',
  },
  NYX_WITNESS_SERVER_FAILED: {
    meaning: 'The witness server could not start, or could not change its tokens.',
    remedy: 'Check the state directory, its owner and the port. See: [[nyx-witness --help]]',
  },
} as const satisfies Readonly<Record<string, ErrorDescription>>;
