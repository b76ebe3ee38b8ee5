/**
 * How large a document may be. Every node reads it whole, in the thread that also decides, so that what it
 * costs has a bound: far above what people write, and the same on every node.
 */
export const LIMITS = {
  /** Characters, or bytes where the document comes as bytes. */
  characters: 1024 * 1024,
  /** What YAML is made of: each word, number, colon, bracket, comment, line end, and the space between them. */
  tokens: 250_000,
  /** Mappings and lists within each other, with the value at the end. */
  nesting: 32,
  nodes: 64,
  fenceDevices: 256,
  /** Groups and their members count one each. */
  resources: 2000,
  constraints: 5000,
  /** Resources and pairs of them that constraints with lists are about. */
  constrainedPairs: 20_000,
  templates: 200,
  /** Entries of templates, counted for each resource that uses them. */
  templateEntries: 50_000,
  alerts: 100,
  /** Each is asked twice a second. */
  clients: 10,
} as const;

/** Reading ends with this many mistakes: nobody reads more at once. As many warnings are kept. */
export const MISTAKES_MAX = 100;
