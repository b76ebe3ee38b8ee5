/**
 * Reads the document that people write into a {@link ClusterConfiguration}, or tells every mistake in it.
 *
 * Four steps, each on what the one before left: the text, the YAML, the shape, the meaning. A text that is
 * no YAML has no shape, so its mistakes are told alone; all others are told together. What a document may cost
 * is bounded by `limits.ts`.
 */
import { agentUses, checkAgents } from './checks/agents.ts';
import { checkAlerts, checkClients } from './checks/alerts.ts';
import type { CheckContext } from './checks/check-context.ts';
import { checkConstraints } from './checks/constraints.ts';
import { checkDeviceDefects, checkFencing } from './checks/fencing.ts';
import { checkHostFiles, secretUses } from './checks/host-files.ts';
import { checkNodes } from './checks/nodes.ts';
import { checkOldKeyNames } from './checks/old-key-names.ts';
import { checkResources } from './checks/resources.ts';
import { checkRingTiming } from './checks/timing.ts';
import type { ClusterConfiguration } from './cluster-configuration.ts';
import type { ConfigurationError } from './configuration-error.ts';
import { DocumentSchema, type DocumentValue, type PartialDocument } from './document-schema.ts';
import { decodeDocument } from './document-text.ts';
import { parseYaml } from './parse-yaml.ts';
import { placesOf } from './places.ts';
import { EnoughMistakes, problemList } from './problem-list.ts';
import { readShape } from './read-shape.ts';
import { convertRenamedKeys } from './renamed-keys.ts';
import { schemaNode } from './schema-vocabulary.ts';
import type { Surroundings } from './surroundings.ts';
import { writeOutTemplates } from './templates.ts';
import { toConfiguration } from './to-configuration.ts';

export type ReadConfigurationResult =
  | {
      readonly ok: true;
      readonly configuration: ClusterConfiguration;
      /** The document as text, without a byte order mark: what is replicated, stored and shown. */
      readonly document: string;
      /** The lowest feature level at which a node knows all the key names in the document. */
      readonly featureLevel: number;
      readonly warnings: readonly ConfigurationError[];
    }
  | {
      readonly ok: false;
      /** The mistakes, a hundred at most, in the order of their places; never empty. Warnings stand among them. */
      readonly errors: readonly ConfigurationError[];
    };

/**
 * Reads `document`, calling it `origin` in messages. Never throws. Mistakes are reported together, in the
 * order of their places; with the hundredth, reading ends. What `surroundings` leaves out is not checked.
 */
export function readConfiguration(
  document: string | Uint8Array,
  origin: string,
  surroundings: Surroundings = {},
): ReadConfigurationResult {
  return readWith(CHECKS, document, origin, surroundings);
}

/**
 * Like {@link readConfiguration}, for a document that is to be applied or to create a cluster. It also refuses fence devices that cannot
 * work. A committed document is never read this way: a cluster must keep the configuration that an earlier version accepted.
 */
export function readNewConfiguration(
  document: string | Uint8Array,
  origin: string,
  surroundings: Surroundings = {},
): ReadConfigurationResult {
  return readWith([checkOldKeyNames, checkDeviceDefects, ...CHECKS], document, origin, surroundings);
}

function readWith(
  checks: typeof CHECKS,
  document: string | Uint8Array,
  origin: string,
  surroundings: Surroundings,
): ReadConfigurationResult {
  const { text, problem } = decodeDocument(document);
  const problems = problemList(origin, text);
  if (problem) problems.report(problem.place, problem);
  const context = problem
    ? null
    : untilEnough(() => {
        const read = readDocument(text, problems, surroundings);
        for (const check of read ? checks : []) if (read) check(read);
        return read;
      });
  if (!context || problems.hasErrors()) return { ok: false, errors: problems.inOrder() };
  // The shape was compared with the schema and nothing was found wrong, so nothing is missing.
  const configuration = toConfiguration(context.document as DocumentValue);
  const featureLevel = Math.max(0, ...context.spellings.withNewName.map((key) => key.featureLevel));
  return { ok: true, configuration, document: text, featureLevel, warnings: problems.inOrder() };
}

/** What `read` returns, or `null` where it found as many mistakes as are told. */
function untilEnough<Outcome>(read: () => Outcome): Outcome | null {
  try {
    return read();
  } catch (error) {
    if (error instanceof EnoughMistakes) return null;
    throw error;
  }
}

const CHECKS: readonly ((context: CheckContext) => void)[] = [
  checkNodes,
  checkRingTiming,
  checkFencing,
  checkResources,
  checkConstraints,
  checkAlerts,
  checkClients,
  checkAgents,
  checkHostFiles,
];

function readDocument(
  text: string,
  problems: ReturnType<typeof problemList>,
  surroundings: Surroundings,
): CheckContext | null {
  const parsed = parseYaml(text, problems);
  if (!parsed) return null;
  const spellings = convertRenamedKeys(parsed);
  const root = writeOutTemplates(parsed, problems);
  const places = placesOf();
  const start = root.range?.[0] ?? 0;
  places.record([], null, { start, end: start + 1 });
  const document = readShape(root, schemaNode(DocumentSchema), [], { places, problems }) as PartialDocument | undefined;
  return document === undefined ? null : { text, document, spellings, places, problems, surroundings };
}

/** The agents that a document names, as far as it can be read: whose metadata is worth having before its check. */
export const agentsNamed = (document: string | Uint8Array): readonly string[] =>
  namedIn(document, (read) => agentUses(read).map(({ agent }) => agent));

/** The secrets that a document names, as far as it can be read: what each node must have. */
export const secretsNamed = (document: string | Uint8Array): readonly string[] =>
  namedIn(document, (read) => secretUses(read).map(([, name]) => name));

function namedIn(
  document: string | Uint8Array,
  usesIn: (read: PartialDocument) => readonly string[],
): readonly string[] {
  const { text, problem } = decodeDocument(document);
  const context = problem ? null : untilEnough(() => readDocument(text, problemList('', text), {}));
  return context ? [...new Set(usesIn(context.document))] : [];
}
