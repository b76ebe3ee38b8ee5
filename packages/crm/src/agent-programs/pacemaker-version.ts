/** The Pacemaker release that the commands emulate. Agents check the version to decide which options to use. */
export const PACEMAKER_VERSION = '3.0.1';

/** The CRM feature set of that Pacemaker release. Agents also get it in their environment. */
export const PACEMAKER_FEATURE_SET = '3.20.5';
