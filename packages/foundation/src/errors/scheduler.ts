import type { ErrorDescription } from './error-description.ts';

/** Errors for invalid scheduler input. */
export const SCHEDULER_ERRORS = {
  NYX_SCHEDULER_INVALID_MODEL: {
    meaning: 'The cluster model given to the scheduler is inconsistent.',
    remedy: 'Correct the part of the cluster model that the error message names.',
  },
  NYX_SCHEDULER_INVALID_CIB: {
    meaning: 'The input is not a valid Pacemaker CIB (cluster information base).',
    remedy: 'Correct the CIB at the line and column that the message names.',
  },
  NYX_SCHEDULER_UNSUPPORTED: {
    meaning:
      'The CIB has a bundle, a remote node, a guest node, a ticket or a setting that the scheduler does not support.',
    remedy:
      'Remove it from a copy of the CIB, or use crm_simulate. To list all unsupported settings, run: [[nyxctl import]]',
  },
  NYX_SCHEDULER_ASSUMPTION: {
    meaning: 'A what-if assumption could not be parsed, or names an unknown constraint or option.',
    remedy: 'Write the assumption in one of the forms that the error message lists.',
  },
} as const satisfies Readonly<Record<string, ErrorDescription>>;
