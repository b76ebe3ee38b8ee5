import type { ErrorDescription } from './error-description.ts';

/** Errors about resource agents and fence agents. */
export const AGENT_ERRORS = {
  NYX_AGENT_NOT_INSTALLED: {
    meaning: 'The agent is not installed on this node.',
    remedy: 'Install the package that contains the agent, on every node that may run the resource.',
  },
  NYX_AGENT_NAME_INVALID: {
    meaning: 'The agent name is not valid.',
    remedy:
      'Write a resource agent as ocf:PROVIDER:TYPE, systemd:UNIT, lsb:SCRIPT or service:NAME, for example ocf:heartbeat:IPaddr2, and a fence agent as fence_NAME.',
  },
  NYX_AGENT_METADATA_UNREADABLE: {
    meaning: "The agent's metadata could not be obtained or parsed.",
    remedy: 'Run the agent manually with the action meta-data (fence agents: -o metadata) and check its output.',
  },
} as const satisfies Readonly<Record<string, ErrorDescription>>;
