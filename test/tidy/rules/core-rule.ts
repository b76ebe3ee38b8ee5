/**
 * Keeps core (decision-making) code synchronous and deterministic, so that the simulator can run the production code.
 * Core code must not use clocks, random numbers, promises, Node.js APIs or the I/O layer.
 */
import { posix } from 'node:path';
import {
  isCore,
  isNode,
  moduleReferences,
  type RepositoryFile,
  type SourceFile,
  type SyntaxNode,
  walk,
} from '../source-file.ts';
import type { Violation } from '../violation.ts';

/** Libraries without side effects. */
const PURE_LIBRARIES: readonly string[] = [
  'xstate',
  'yaml',
  'typebox',
  'typebox/value',
  'saxes',
  '@noble/hashes/legacy.js',
  '@noble/hashes/utils.js',
  'nodemailer/lib/mime-funcs',
  'nodemailer/lib/qp',
  'protobufjs/minimal.js',
];

/** Globals that read the time, produce random numbers, wait or perform I/O. */
const FORBIDDEN_GLOBALS: ReadonlySet<string> = new Set([
  'Date',
  'performance',
  'Temporal',
  'Intl',
  'crypto',
  'fetch',
  'WebSocket',
  'console',
  'process',
  'globalThis',
  'Promise',
  'setTimeout',
  'setInterval',
  'setImmediate',
  'clearTimeout',
  'clearInterval',
  'clearImmediate',
  'queueMicrotask',
  'AbortSignal',
  'AbortController',
  'EventEmitter',
  'require',
  'eval',
]);

/** The only core file that may use `Intl`, whose data differs between releases. */
const TIME_ZONE_FILE = 'packages/scheduler/src/rules/time-zone.ts';

/** The only core file that may use `Date`, and only to convert a given time. */
const CALENDAR_FILE = 'packages/scheduler/src/rules/calendar.ts';

export function coreRule(file: RepositoryFile): readonly Violation[] {
  const { source } = file;
  if (!source || !isCore(file.path)) return [];
  const violations: Violation[] = [];
  const report = (offset: number, message: string, remedy: string): void => {
    violations.push({ path: file.path, line: source.lineAt(offset), rule: 'core-rule', message, remedy });
  };
  checkImports(source, report);
  const declared = declaredNames(source.root);
  walk(source.root, (node, parent, property) => {
    if (
      node.type === 'AwaitExpression' ||
      node.async === true ||
      (node.type === 'ForOfStatement' && node.await === true)
    ) {
      report(node.start, 'core code must be synchronous', 'Return an effect and take its result as an input.');
    }
    if (isMathRandom(node))
      report(
        node.start,
        'core code must not call Math.random',
        'Pass the random number in as an input, or use the port.',
      );
    if (node.type !== 'Identifier' || typeof node.name !== 'string' || !FORBIDDEN_GLOBALS.has(node.name)) return;
    if (node.name === 'Intl' && file.path === TIME_ZONE_FILE) return;
    if (node.name === 'Date' && file.path === CALENDAR_FILE && constructsFromOneArgument(parent)) return;
    if (declared.has(node.name) || isMerelyNamed(parent, property)) return;
    report(
      node.start,
      `core code must not use ${node.name}`,
      'Pass time and results in as inputs, and return work as effects.',
    );
  });
  return violations;
}

type Report = (offset: number, message: string, remedy: string) => void;

function checkImports(source: SourceFile, report: Report): void {
  for (const { specifier, offset } of moduleReferences(source)) {
    if (specifier.startsWith('.')) {
      const target = posix.join(posix.dirname(source.path), specifier);
      if (!/\/(io|daemon)\//.test(target)) continue;
      report(
        offset,
        `core code must not import the I/O module ${specifier}`,
        'Declare a port (an interface) and implement it in the I/O layer.',
      );
    } else if (!specifier.startsWith('@nyx/') && !PURE_LIBRARIES.includes(specifier)) {
      report(
        offset,
        `core code must not import ${specifier}`,
        'Pass the data in as an input, or declare a port (an interface).',
      );
    }
  }
}

const constructsFromOneArgument = (node: SyntaxNode | null): boolean =>
  node?.type === 'NewExpression' && Array.isArray(node.arguments) && node.arguments.length === 1;

const isMathRandom = (node: SyntaxNode): boolean =>
  node.type === 'MemberExpression' &&
  isNode(node.object) &&
  isNode(node.property) &&
  node.object.name === 'Math' &&
  node.property.name === 'random';

/** True if the identifier is a property, member or key name, and so does not refer to a global. */
function isMerelyNamed(parent: SyntaxNode | null, property: string): boolean {
  if (!parent) return false;
  if (parent.type === 'MemberExpression') return property === 'property' && parent.computed === false;
  if (property === 'key') return parent.computed === false && parent.shorthand !== true;
  return /^TS(PropertySignature|MethodSignature|QualifiedName|EnumMember)$/.test(parent.type) && property !== 'left';
}

/** Returns the names that the file declares or imports. These shadow globals. */
function declaredNames(root: SyntaxNode): ReadonlySet<string> {
  const names = new Set<string>();
  const addPattern = (pattern: unknown): void => {
    if (!isNode(pattern)) return;
    if (pattern.type === 'Identifier' && typeof pattern.name === 'string') names.add(pattern.name);
    else if (pattern.type === 'AssignmentPattern') addPattern(pattern.left);
    else if (pattern.type === 'RestElement') addPattern(pattern.argument);
    else if (pattern.type === 'Property') addPattern(pattern.value);
    for (const list of [pattern.properties, pattern.elements]) if (Array.isArray(list)) list.forEach(addPattern);
  };
  walk(root, (node) => {
    if (
      /^(VariableDeclarator|FunctionDeclaration|ClassDeclaration|TSTypeAliasDeclaration|TSInterfaceDeclaration)$/.test(
        node.type,
      )
    ) {
      addPattern(node.id);
    }
    if (/^Import(Default|Namespace)?Specifier$/.test(node.type)) addPattern(node.local);
    if (Array.isArray(node.params)) node.params.forEach(addPattern);
  });
  return names;
}
