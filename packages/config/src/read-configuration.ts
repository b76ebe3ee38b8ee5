/**
 * Parses and validates a configuration file, and returns a {@link ClusterConfiguration} or a list of errors.
 *
 * There are four stages: decoding, YAML parsing, schema validation and semantic checks. A decoding or syntax error ends
 * the process. Errors from the last two stages are reported together. `model/limits.ts` bounds the cost.
 */

import type { ParsedNode } from 'yaml';
import { agentUses, checkAgents } from './checks/agents.ts';
import { checkAlerts, checkClients } from './checks/alerts.ts';
import type { CheckContext } from './checks/check-context.ts';
import { checkConstraints } from './checks/constraints.ts';
import { checkDeviceDefects, checkFencing, checkUnfencedData } from './checks/fencing.ts';
import { checkFloatingAddresses } from './checks/floating-addresses.ts';
import { checkHostFiles, secretUses } from './checks/host-files.ts';
import { checkInlineSecrets, checkPlaceholders } from './checks/inline-secrets.ts';
import { localNeeds } from './checks/local-node.ts';
import { lookAlikesIn } from './checks/look-alikes.ts';
import { checkTies } from './checks/missing-ties.ts';
import { checkNodes } from './checks/nodes.ts';
import { checkProbeDaemons } from './checks/probe-daemons.ts';
import { checkRequirements } from './checks/requirements.ts';
import { checkResources } from './checks/resources.ts';
import { checkSharedAddresses } from './checks/shared-addresses.ts';
import { checkMonitorUrls, checkSharedPaths } from './checks/standby-settings.ts';
import { checkTimeZone } from './checks/time-zone.ts';
import { checkRingTiming } from './checks/timing.ts';
import { checkWitness } from './checks/witness.ts';
import type { ConfigurationError } from './document/configuration-error.ts';
import { type DecodedText, decodeDocument, linePosition } from './document/document-text.ts';
import { indentationHints } from './document/indentation.ts';
import { parseYaml } from './document/parse-yaml.ts';
import { placesOf } from './document/places.ts';
import { type ProblemList, problemList, TooManyErrors } from './document/problem-list.ts';
import { readShape, type ShapeReading } from './document/read-shape.ts';
import { expandTemplates } from './document/templates.ts';
import { toConfiguration } from './document/to-configuration.ts';
import type { ValidationEnvironment } from './document/validation-environment.ts';
import type { ClusterConfiguration } from './model/cluster-configuration.ts';
import { ERRORS_MAX } from './model/limits.ts';
import { DocumentSchema, type DocumentValue, type PartialDocument } from './schema/document-schema.ts';
import { schemaNode } from './schema/schema-vocabulary.ts';

export type ReadConfigurationResult =
  | {
      readonly ok: true;
      readonly configuration: ClusterConfiguration;
      /** The text without a byte order mark. This text is replicated, stored and displayed. */
      readonly document: string;
      /** The lowest feature level at which a node can read all keys and values in the document. */
      readonly featureLevel: number;
      readonly warnings: readonly ConfigurationError[];
    }
  | {
      readonly ok: false;
      /** Between 1 and 100 errors, together with the warnings, sorted by position. */
      readonly errors: readonly ConfigurationError[];
    };

/**
 * Parses and validates `document`. `origin` is its name in messages. Never throws, and stops after 100 errors. Checks
 * that need a missing part of `surroundings` are skipped.
 */
export function readConfiguration(
  document: string | Uint8Array,
  origin: string,
  surroundings: ValidationEnvironment = {},
): ReadConfigurationResult {
  return readWith([...CHECKS, checkOnThisHost], decodeDocument(document), origin, surroundings);
}

/**
 * Like {@link readConfiguration}, for the file from which a node starts. It accepts the same files, but warns of
 * look-alike characters and shared addresses, and names such a character if it causes an error.
 */
export function readStartConfiguration(
  document: string | Uint8Array,
  origin: string,
  surroundings: ValidationEnvironment = {},
): ReadConfigurationResult {
  const decoded = decodeDocument(document);
  const checks = [...CHECKS, checkAddressUsers, checkOnThisHost];
  return readTyped(checks, decoded, origin, { ...surroundings, previous: decoded.text });
}

/**
 * Like {@link readConfiguration}, for a configuration that is about to be applied or to create a cluster. It also
 * reports unsafe fence devices, unsafe `requires` values, invalid floating addresses, probes that would fail, unknown
 * time zones, redacted values, data without fencing, DRBD users without constraints, shared addresses and look-alike
 * characters. A committed configuration is never read this way, because a cluster must keep a configuration that an
 * earlier release accepted.
 */
export function readNewConfiguration(
  document: string | Uint8Array,
  origin: string,
  surroundings: ValidationEnvironment = {},
): ReadConfigurationResult {
  const checks = [
    checkPlaceholders,
    checkDeviceDefects,
    ...CHECKS,
    checkTies,
    checkFloatingAddresses,
    checkAddressUsers,
    checkProbeDaemons,
    checkRequirements,
    checkTimeZone,
    checkUnfencedData,
    checkOnThisHost,
  ];
  return readTyped(checks, decodeDocument(document), origin, surroundings);
}

function checkAddressUsers(context: CheckContext): void {
  checkSharedAddresses(context, () => {
    const read = readConfiguration(context.surroundings.previous ?? '', '');
    return read.ok ? read.configuration : null;
  });
}

/** Also reports look-alike characters. Those that are errors replace all other errors, which they may have caused. */
function readTyped(
  checks: typeof CHECKS,
  decoded: DecodedText,
  origin: string,
  surroundings: ValidationEnvironment,
): ReadConfigurationResult {
  const { text, problem } = decoded;
  const found = problem ? [] : lookAlikesIn(text, surroundings.previous ?? '');
  if (found.length === 0) return readWith(checks, decoded, origin, surroundings);
  const problems = problemList(origin, text);
  const read = readWith(checks, decoded, origin, surroundings, problems);
  const errors = read.ok ? [] : read.errors.filter(({ severity }) => severity === 'error');
  const isUnparsed = errors.some(({ code }) => code === 'NYX_CONFIG_SYNTAX');
  const lines = new Set(errors.map(({ line }) => line));
  const isError = ({ isNew, place }: (typeof found)[number], index: number): boolean =>
    isNew || isUnparsed || (lines.size > 0 && index < ERRORS_MAX && lines.has(linePosition(text, place.start).line));
  const faults = found.filter(isError);
  if (faults.length > 0)
    return { ok: false, errors: faults.slice(0, ERRORS_MAX).map((each) => problems.render(each.place, each.problem)) };
  untilEnough(() => {
    for (const each of found) problems.report(each.place, { ...each.problem, severity: 'warning' });
  });
  return read.ok ? { ...read, warnings: problems.inOrder() } : { ok: false, errors: problems.inOrder() };
}

function readWith(
  checks: typeof CHECKS,
  { text, problem }: DecodedText,
  origin: string,
  surroundings: ValidationEnvironment,
  problems = problemList(origin, text),
): ReadConfigurationResult {
  if (problem) problems.report(problem.place, problem);
  const context = problem
    ? null
    : untilEnough(() => {
        const read = readDocument(text, problems, surroundings);
        for (const check of read ? checks : []) if (read) check(read);
        return read;
      });
  if (!context || problems.hasErrors()) return { ok: false, errors: problems.inOrder() };
  // Schema validation found no errors, so no part of the document is missing.
  const configuration = toConfiguration(context.document as DocumentValue);
  const { featureLevel } = context;
  return { ok: true, configuration, document: text, featureLevel, warnings: problems.inOrder() };
}

/** Returns the result of `read`, or `null` if validation stopped at the error limit. */
function untilEnough<Outcome>(read: () => Outcome): Outcome | null {
  try {
    return read();
  } catch (error) {
    if (error instanceof TooManyErrors) return null;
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
  checkWitness,
  checkInlineSecrets,
  checkMonitorUrls,
  checkSharedPaths,
];

function checkOnThisHost(context: CheckContext): void {
  const needs = localNeeds(context);
  checkAgents(context, needs);
  checkHostFiles(context, needs);
}

type Shape = Pick<CheckContext, 'document' | 'places'> & { readonly featureLevel: number };

/** A change reads its file several times. A shape with problems is not kept, because each reader must be told of them. */
const validShapes = new WeakMap<ParsedNode, Shape>();

function readDocument(
  text: string,
  problems: ProblemList,
  surroundings: ValidationEnvironment,
): (CheckContext & Shape) | null {
  const parsed = parseYaml(text, problems);
  if (!parsed) return null;
  const root = expandTemplates(parsed, problems);
  const shape = validShapes.get(parsed) ?? shapeOf(root, { problems, misindented: indentationHints(text, parsed) });
  if (shape && problems.isEmpty()) validShapes.set(parsed, shape);
  return shape && { ...shape, text, problems, surroundings };
}

function shapeOf(root: ParsedNode, reporting: Pick<ShapeReading, 'problems' | 'misindented'>): Shape | null {
  const places = placesOf();
  const start = root.range?.[0] ?? 0;
  places.record([], null, { start, end: start + 1 });
  const reading = { ...reporting, places, featureLevel: 1 };
  const document = readShape(root, schemaNode(DocumentSchema), [], reading) as PartialDocument | undefined;
  return document === undefined ? null : { document, places, featureLevel: reading.featureLevel };
}

/**
 * Returns the agents that a configuration uses, even if it has errors, so that their metadata can be loaded for
 * validation.
 */
export const agentsNamed = (document: string | Uint8Array): readonly string[] =>
  namedIn(document, (read) => agentUses(read).map(({ agent }) => agent));

/** Returns the secrets that a configuration uses, even if it has errors. Every node needs these secrets. */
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
