/** Turns the input of a form into a configuration, a command and a plan, or into problems at its fields. */

import type {
  ConfigurationChange,
  ConfigurationCheck,
  ConfigurationPlan,
  ConfigurationProblem,
  EntryChange,
  EntryDraftAnswer,
  EntryDraftRequest,
  FieldProblem,
} from '@nyx/contract';
import { hasSecret, isNyxError, REDACTED, t } from '@nyx/foundation';
import { isMap, isSeq, LineCounter, type ParsedNode, parseDocument } from 'yaml';
import { checkDocument } from '../check-document.ts';
import type { DocumentPath } from '../document/edit-document.ts';
import { SECRETS_DIRECTORY, type ValidationEnvironment } from '../document/validation-environment.ts';
import { applyEntryChange, isSecretReference } from './apply-change.ts';
import { commandOfChange, originOfChange } from './change-words.ts';
import { constraintIndex } from './constraint-syntax.ts';
import { entriesIn } from './document-entries.ts';
import { entryDifferences } from './entry-views.ts';

export interface DraftSource extends EntryDraftRequest {
  /** The text of the version `base`. */
  readonly document: string;
  /** Makes the names of new secrets unique, so that earlier versions of the configuration keep their passwords. */
  readonly secretSuffix: string;
}

/** Replaces each value that is or contains a secret by a reference to a new secret. */
function withReferences({ change, secretKeys = [], secretSuffix }: DraftSource) {
  if (change.noun === 'constraint') return { change, secrets: {} };
  const nameOf = (key: string): string => key.split('.').at(-1) ?? key;
  // A value with the placeholder stays in the document, where validation rejects it.
  const recognized = Object.entries(change.set ?? {}).filter(
    ([key, value]) => !isSecretReference(value) && !value.includes(REDACTED) && hasSecret(nameOf(key), value),
  );
  const names = [...new Set([...secretKeys, ...recognized.map(([key]) => key)])].map((key, index) => {
    const stem = `${change.id}-${nameOf(key)}`.replace(/^[^a-z]+|[^\w.-]/gi, '').slice(0, 50);
    return [key, `${stem}-${secretSuffix}${index}`] as const;
  });
  const references = Object.fromEntries(names.map(([key, name]) => [key, `{ secret: ${name} }`]));
  return { change: { ...change, set: { ...change.set, ...references } }, secrets: Object.fromEntries(names) };
}

/** Returns the host as it will be once the secrets are stored. */
function withSecrets(host: ValidationEnvironment, names: readonly string[]): ValidationEnvironment {
  const { files } = host;
  const paths = names.map((name) => `${SECRETS_DIRECTORY}/${name}`);
  const stored = { kind: 'file', sizeBytes: 1, exposure: 'private' } as const;
  return files
    ? { ...host, files: { inspect: (path) => (paths.includes(path) ? stored : files.inspect(path)) } }
    : host;
}

function pathAt(node: ParsedNode | null | undefined, offset: number): DocumentPath {
  if (isSeq(node)) {
    const index = node.items.findLastIndex(({ range }) => range[0] <= offset);
    return index < 0 ? [] : [index, ...pathAt(node.items[index], offset)];
  }
  const pair = isMap(node) ? node.items.findLast(({ key }) => key.range[0] <= offset) : undefined;
  return pair ? [String(pair.key), ...pathAt(pair.value, offset)] : [];
}

function entryPath(document: string, change: EntryChange): DocumentPath | undefined {
  if (change.noun !== 'constraint') return entriesIn(document, change.noun).get(change.id)?.own;
  return change.add === undefined ? undefined : ['constraints', constraintIndex(document, change.add)];
}

function atFields(document: string, change: EntryChange, problems: readonly ConfigurationProblem[]): FieldProblem[] {
  if (problems.length === 0) return [];
  const lineCounter = new LineCounter();
  const root = parseDocument(document, { lineCounter }).contents;
  const own = entryPath(document, change);
  const fieldAt = (path: DocumentPath): string => {
    if (own?.every((step, index) => step === path[index]))
      return (
        path
          .slice(own.length)
          .join('.')
          .replace(/^primitive\./, '') || 'id'
      );
    return path.length === 2 && path.every((step, index) => step === own?.[index]) ? 'group' : '';
  };
  return problems.map(({ severity, line, column, message, allowed, remedy }) => {
    const field = fieldAt(pathAt(root, (lineCounter.lineStarts[line - 1] ?? 0) + column - 1));
    return { severity, field, message, allowed, remedy };
  });
}

function editOrProblem(document: string, change: EntryChange): string | FieldProblem {
  try {
    return applyEntryChange(document, change);
  } catch (error) {
    if (!isNyxError(error)) throw error;
    const { code, message, remedy, data } = error;
    return code === 'NYX_CLI_ENTRY_EXISTS'
      ? { severity: 'error', field: 'id', message, allowed: null, remedy: t`Choose another name.` }
      : { severity: 'error', field: String(data.field ?? ''), message, allowed: null, remedy };
  }
}

/** Validates the change on `host` and, if it has no errors, plans it. Neither the command nor the edit has a secret. */
export function draftEntryChange(
  source: DraftSource,
  host: ValidationEnvironment,
  planOf: (change: ConfigurationChange, check: ConfigurationCheck) => ConfigurationPlan,
): EntryDraftAnswer {
  const { change, secrets } = withReferences(source);
  const document = editOrProblem(source.document, change);
  if (typeof document !== 'string') return { problems: [document], proposal: null };
  const origin = originOfChange(change);
  const surroundings = { ...withSecrets(host, Object.values(secrets)), previous: source.document };
  const check = checkDocument(document, origin, surroundings);
  const known = checkDocument(source.document, origin, surroundings).problems.map(({ message }) => message);
  const relevant = check.problems.filter(({ severity, message }) => severity === 'error' || !known.includes(message));
  const problems = atFields(document, change, relevant);
  if (!check.valid) return { problems, proposal: null };
  const data = { document, origin, base: source.base };
  const plan = planOf(data, check);
  const differences = entryDifferences(source.document, document);
  return { problems, proposal: { data, command: commandOfChange(change), secrets, differences, plan } };
}
