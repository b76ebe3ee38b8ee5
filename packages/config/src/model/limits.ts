/**
 * Size limits for the configuration. Every node parses it on the manager's main thread, so the cost must be bounded.
 * The limits are the same on every node.
 */
export const LIMITS = {
  /** The maximum size of the configuration file in characters, or in bytes if the input is not decoded yet. */
  characters: 1024 * 1024,
  /**
   * The maximum number of YAML tokens. Each word, number, colon, bracket, comment, newline and run of spaces is one
   * token.
   */
  tokens: 250_000,
  /** The maximum nesting depth of mappings and lists, including the innermost value. */
  nesting: 32,
  /** The largest number that has run on real daemons. Node IDs may be larger. */
  nodes: 16,
  fenceDevices: 256,
  concurrentStarts: 256,
  /**
   * The maximum number of resources, which is the largest number that has run on real daemons. A group and each of its
   * members count as one resource each. A cloned resource counts once for each instance.
   */
  resources: 1000,
  constraints: 5000,
  /** The maximum number of constrained resources and resource pairs, after constraints with lists are expanded. */
  constrainedPairs: 20_000,
  templates: 200,
  /**
   * The maximum number of template entries after expansion. An entry counts once for each resource that uses its
   * template.
   */
  templateEntries: 50_000,
  alerts: 100,
  /** The maximum number of resources with `clients`. Each one is probed twice per second. */
  clients: 10,
} as const;

/** Validation stops after this many errors. The same number of warnings is kept. */
export const ERRORS_MAX = 100;
