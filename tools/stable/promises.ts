/** Describes the stable interfaces as a flat list of promises, which `baseline.ts` stores and compares. */
import * as stable from '@nyx/foundation/stable-interfaces';
import type { OpenApiDocument } from '../../packages/api/src/server/openapi.ts';
import type { JsonSchema } from '../../packages/api/src/server/published-schema.ts';
import type { OptionDescriptions } from '../../packages/cli/src/command.ts';
import { ABSENT, type Lines, type Promises } from './baseline.ts';
import { configurationLines } from './configuration.ts';
import { type Interfaces, operationsOf } from './interfaces.ts';

const CALLERS = ['public', 'viewer', 'operator', 'administrator'];
/** Any other keyword of a request's schema is a limit, so that one which is unknown here cannot appear unnoticed. */
const NO_LIMIT = /^(type|enum|items|required|properties|additionalProperties|description|title|examples)$/;

const variantsOf = (schema: JsonSchema): readonly JsonSchema[] => schema.anyOf?.flatMap(variantsOf) ?? [schema];
const quoted = (value: unknown): string => JSON.stringify(value);

function* inputLines(path: string, schema: JsonSchema, isRequired = true): Lines {
  if (!isRequired) yield [`input ${path}`, ABSENT];
  for (const variant of variantsOf(schema)) {
    const { type = 'any', items, properties = {}, required = [], additionalProperties } = variant;
    yield [`input ${path}`, ...(variant.enum?.map(quoted) ?? [type])];
    for (const [keyword, value] of Object.entries(variant))
      if (!NO_LIMIT.test(keyword)) yield [`limit ${path} ${keyword}`, quoted(value)];
    const element = items ?? additionalProperties;
    if (typeof element === 'object') yield* inputLines(`${path}[]`, element);
    for (const [name, part] of Object.entries(properties))
      yield* inputLines(`${path}.${name}`, part, required.includes(name));
  }
}

/** Describes the value at `path` as `subject`, and then its stable fields and the schemas that they refer to. */
function* outputLines(api: OpenApiDocument, path: string, schema: JsonSchema, subject = `field ${path}`): Lines {
  const variants = variantsOf(schema);
  // The kind of an event is any string, and only some of the listed kinds are stable.
  const isAnyString = variants.some((each) => each.type === 'string' && !each['x-extensible-enum']);
  const objects = variants.filter(({ properties }) => properties);
  for (const variant of variants) {
    const { $ref, type = 'any', format, items, properties = {}, additionalProperties } = variant;
    const name = $ref?.split('/').at(-1);
    yield [subject, name ?? String(format ?? type)];
    if (name) yield* outputLines(api, name, api.components.schemas[name] ?? {});
    const values = variant['x-extensible-enum'];
    if (values && !isAnyString) yield [`values ${path}`, ...values.map(quoted)];
    const element = items ?? additionalProperties;
    if (typeof element === 'object') yield* outputLines(api, `${path}[]`, element);
    for (const [key, part] of Object.entries(properties)) {
      if (part['x-stability'] !== 'stable') continue;
      yield* outputLines(api, `${path}.${key}`, part);
      if (!objects.every(({ required }) => required?.includes(key))) yield [`field ${path}.${key}`, ABSENT];
    }
  }
}

function* routeLines(api: OpenApiDocument): Lines {
  for (const operation of operationsOf(api).filter((each) => each['x-stability'] === 'stable')) {
    const { route, operationId: id, security, parameters = [], requestBody, responses = {} } = operation;
    const role = security?.[0]?.token[0] ?? 'public';
    yield [`route ${id}`, route];
    yield [`role ${id}`, ...(CALLERS.includes(role) ? CALLERS.slice(CALLERS.indexOf(role)) : [role])];
    for (const each of parameters) yield* inputLines(`${id} ${each.in}:${each.name}`, each.schema, each.required);
    for (const [type, { schema }] of Object.entries(requestBody?.content ?? {})) {
      // Any other format is an alternative to JSON, and the server reads a missing body as null.
      const isRequired = type === 'application/json' && variantsOf(schema).every((each) => each.type !== 'null');
      yield* inputLines(`${id} body:${type.replace('application/', '')}`, schema, isRequired);
    }
    for (const [status, { content = {} }] of Object.entries(responses))
      for (const [type, { schema }] of Object.entries(content))
        yield* outputLines(api, id, schema, `response ${id} ${status} ${type}`);
  }
}

function* optionLines(command: string, options: OptionDescriptions, names: readonly string[]): Lines {
  for (const [name, { value }] of Object.entries(options))
    if (names.includes(name)) yield [`option ${command} --${name}`, value === undefined ? 'flag' : 'value'];
}

function* argumentLines(command: string, usage: string): Lines {
  const forms = usage.split(' | ').map((form) => form.split(' ').filter((word) => /^\[?[A-Z]/.test(word)));
  for (let index = 0; forms.some((form) => index < form.length); index++) {
    const subject = `input ${command} argument:${index + 1}`;
    for (const word of forms.map((form) => form[index] ?? '[]')) {
      yield [subject, ...(word.match(/[A-Z]+/g) ?? [])];
      if (word.includes('...')) yield [subject, 'repeated'];
      if (word.startsWith('[')) yield [subject, ABSENT];
    }
  }
}

function* commandLines({ commands, globalOptions, optionValues, exitCodes }: Interfaces): Lines {
  yield* optionLines('nyxctl', globalOptions, stable.STABLE_GLOBAL_OPTIONS);
  for (const [name, { options, json }] of Object.entries(stable.STABLE_COMMANDS)) {
    const command = commands[name];
    if (!command) continue;
    yield [`command ${name}`, command.kind];
    yield* argumentLines(name, command.usage);
    yield* optionLines(name, command.options, options);
    yield [`json ${name}`, ...json];
  }
  for (const [option, values] of Object.entries(optionValues)) yield [`values ${option}`, ...values.map(quoted)];
  for (const [command, codes] of Object.entries(exitCodes))
    for (const [meaning, code] of Object.entries(codes)) yield [`exit-code ${command} ${meaning}`, String(code)];
}

function* codeLines({ metrics, errors, eventKinds, problemKinds, findings }: Interfaces): Lines {
  for (const [name, { type, labels }] of Object.entries(metrics))
    if (stable.STABLE_METRICS.includes(name)) yield [`metric ${name}`, `${type} {${labels.join()}}`];
  for (const [code, status] of Object.entries(errors))
    if (stable.STABLE_ERRORS.includes(code))
      yield code.startsWith('NYX_CLI_') ? [`error ${code}`] : [`error ${code}`, `HTTP ${status}`];
  for (const kind of eventKinds) if (stable.STABLE_EVENT_KINDS.includes(kind)) yield [`event ${kind}`];
  for (const kind of problemKinds) if (stable.STABLE_PROBLEM_KINDS.includes(kind)) yield [`problem ${kind}`];
  for (const kind of findings) if (stable.STABLE_FINDINGS.includes(kind)) yield [`finding ${kind}`];
}

function* alertLines({ webhookBodies, alertVariables }: Interfaces): Lines {
  const typeOf = (value: unknown): string => (value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value);
  for (const key of webhookBodies.flatMap(Object.keys))
    yield [`field webhook.${key}`, ...webhookBodies.map((body) => (key in body ? typeOf(body[key]) : ABSENT))];
  for (const [kind, names] of Object.entries(alertVariables))
    for (const name of names) yield [`alert-variable ${kind} ${name}`];
}

function* hostLines({ agentPrograms, hostNames }: Interfaces): Lines {
  for (const name of agentPrograms) if (stable.STABLE_AGENT_PROGRAMS.includes(name)) yield [`agent-program ${name}`];
  for (const [kind, names] of Object.entries(hostNames)) for (const name of names) yield [`${kind} ${name}`];
}

function* fileLines({ configuration, defaults }: Interfaces): Lines {
  for (const [key, value] of Object.entries(defaults)) yield [`default ${key}`, quoted(value)];
  yield* configurationLines('file', configuration);
}

/** Returns the promises that `interfaces` keep, in the order of the baseline. */
export function promisesOf(interfaces: Interfaces): Promises {
  const isField = (subject: string): number => Number(/^(field|values) /.test(subject));
  const routes = [...routeLines(interfaces.api)].sort(([one], [other]) => isField(one) - isField(other));
  const others = [commandLines, codeLines, alertLines, hostLines, fileLines].flatMap((lines) => [...lines(interfaces)]);
  const promises = new Map<string, readonly string[]>();
  for (const [subject, ...values] of [...routes, ...others])
    promises.set(subject, [...new Set([...(promises.get(subject) ?? []), ...values])]);
  return promises;
}

/** Returns what is declared as stable but does not exist, such as a misspelled name. */
export function unknownDeclarations(promises: Promises): readonly string[] {
  const each = (prefix: string, names: readonly string[]): string[] => names.map((name) => prefix + name);
  const subjects = new Set([...promises.keys()].map((subject) => subject.replaceAll('[]', '')));
  return [
    each('route ', stable.STABLE_OPERATIONS),
    ...Object.entries(stable.STABLE_FIELDS).map(([owner, paths]) => each(`field ${owner}.`, paths)),
    each('command ', Object.keys(stable.STABLE_COMMANDS)),
    ...Object.entries(stable.STABLE_COMMANDS).map(([name, { options }]) => each(`option ${name} --`, options)),
    each('option nyxctl --', stable.STABLE_GLOBAL_OPTIONS),
    each('metric ', stable.STABLE_METRICS),
    each('error ', stable.STABLE_ERRORS),
    each('event ', stable.STABLE_EVENT_KINDS),
    each('problem ', stable.STABLE_PROBLEM_KINDS),
    each('finding ', stable.STABLE_FINDINGS),
    each('agent-program ', stable.STABLE_AGENT_PROGRAMS),
  ].flatMap((declared) => declared.filter((subject) => !subjects.has(subject)));
}
