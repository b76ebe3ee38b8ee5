import type { ErrorDescription } from './error-description.ts';

/** Errors of the lab, a test cluster whose nodes are Linux namespaces on one machine. */
export const LAB_ERRORS = {
  NYX_LAB_NOT_UP: {
    meaning: 'No lab is running.',
    remedy: 'Start a lab with: [[pnpm lab up]]',
  },
  NYX_LAB_ALREADY_UP: {
    meaning: 'A lab is already running in that directory.',
    remedy: 'Stop the running lab with: [[pnpm lab down]]',
  },
  NYX_LAB_USAGE: {
    meaning: 'The command line of the lab, demo or benchmark is not valid.',
    remedy: 'See the usage with: [[pnpm lab --help]]',
  },
  NYX_LAB_MISSING_PACKAGES: {
    meaning: 'Programs that the lab needs are not installed on this machine.',
    remedy: 'Install the packages that the message names.',
  },
  NYX_LAB_NOT_PERMITTED: {
    meaning: 'This user is not permitted to create the namespaces that the lab needs.',
    remedy: 'Run the lab as root, or allow user namespaces: [[sysctl -w kernel.unprivileged_userns_clone=1]]',
  },
  NYX_LAB_BOOT_FAILED: {
    meaning: 'A node of the lab did not boot.',
    remedy: "Read the node's log with: [[pnpm lab logs NODE]]",
  },
  NYX_LAB_UNKNOWN_NODE: {
    meaning: 'The lab has no node with this name.',
    remedy: 'List the nodes with: [[pnpm lab status]]',
  },
  NYX_LAB_NODE_OFF: {
    meaning: 'The node is powered off.',
    remedy: 'Power the node on with: [[pnpm lab start NODE]]',
  },
  NYX_LAB_NODE_ON: {
    meaning: 'The node is already powered on.',
    remedy: 'Power the node off with: [[pnpm lab stop NODE]]',
  },
  NYX_LAB_STOP_TIMED_OUT: {
    meaning: 'The node did not shut down gracefully in time.',
    remedy: "Read the node's log with: [[pnpm lab logs NODE]], then cut its power with: [[pnpm lab kill NODE]]",
  },
  NYX_LAB_COMMAND_FAILED: {
    meaning: 'A system program that the lab runs failed.',
    remedy: "Read the program's output, which the message quotes.",
  },
  NYX_LAB_DEADLINE: {
    meaning: 'The lab did not reach the expected state in time.',
    remedy: 'Check the nodes with: [[pnpm lab exec NODE -- nyxctl status]]',
  },
} as const satisfies Readonly<Record<string, ErrorDescription>>;
