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
  NYX_AGENT_NOT_RUNNABLE: {
    meaning: 'The agent is installed but could not be executed.',
    remedy: 'Check that the file is executable and that the interpreter in its first line is installed.',
  },
  NYX_AGENT_METADATA_UNREADABLE: {
    meaning: "The agent's metadata could not be obtained or parsed.",
    remedy: 'Run the agent manually with the action meta-data (fence agents: -o metadata) and check its output.',
  },
  NYX_AGENT_PARAMETER_INVALID: {
    meaning: 'A parameter value is not valid for the agent, or cannot be passed to it.',
    remedy: 'Correct the value that the message names.',
  },
} as const satisfies Readonly<Record<string, ErrorDescription>>;
