/**
 * Size limits for the configuration. Every node parses it on the manager's main thread, so the cost must be bounded.
 * The limits are far above realistic sizes and are the same on every node.
 */
export const LIMITS = {
  /** The file size in characters, or in bytes if the input is not decoded yet. */
  characters: 1024 * 1024,
  /** YAML tokens: each word, number, colon, bracket, comment, newline and run of spaces. */
  tokens: 250_000,
  /** The nesting depth of mappings and lists, including the innermost value. */
  nesting: 32,
  nodes: 64,
  fenceDevices: 256,
  /** A group and each of its members count as one resource each. */
  resources: 2000,
  constraints: 5000,
  /** The number of resources and resource pairs after constraints with lists are expanded. */
  constrainedPairs: 20_000,
  templates: 200,
  /** Template entries, counted once for each resource that uses the template. */
  templateEntries: 50_000,
  alerts: 100,
  /** Entries under `clients`. Each one is probed twice per second. */
  clients: 10,
} as const;

/** Validation stops after this many errors. The same number of warnings is kept. */
export const ERRORS_MAX = 100;
