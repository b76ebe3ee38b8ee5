/**
 * Validates configured parameters against the agent's metadata.
 *
 * An unknown or missing parameter is an error. A deprecated parameter or a value of the wrong type is only a warning,
 * because the agent itself decides what it accepts.
 */
import { nearestWord } from '@nyx/foundation';
import type { AgentProblem } from '../contract.ts';
import type { AgentMetadata, ParameterDescription } from './agent-metadata.ts';

const INTEGER = /^[+-]?\d+$/;
const BOOLEAN = /^(yes|no|true|false|on|off|1|0|y|n)$/i;
// The OCF shell library handles these parameters for every agent.
const LIBRARY_PARAMETERS: ReadonlySet<string> = new Set(['trace_ra', 'trace_file', 'trace_dir']);

/** Normalizes a parameter name: fence agents treat `-` and `_` as equal. */
const comparable = (name: string, isFenceAgent: boolean): string => (isFenceAgent ? name.replaceAll('-', '_') : name);

function valueProblem(agent: string, name: string, parameter: ParameterDescription, value: string): string | null {
  const given = JSON.stringify(value);
  if (parameter.type === 'integer' && !INTEGER.test(value)) {
    return `${given} for the parameter ${name} of ${agent} is not an integer`;
  }
  if (parameter.type === 'boolean' && !BOOLEAN.test(value)) {
    return `${given} for the parameter ${name} of ${agent} is not true or false`;
  }
  if (parameter.type === 'select' && parameter.options.length > 0 && !parameter.options.includes(value)) {
    return `${given} for the parameter ${name} of ${agent} is not one of ${parameter.options.join(', ')}`;
  }
  return null;
}

function unknownParameter(agent: string, name: string, metadata: AgentMetadata): AgentProblem {
  const known = metadata.parameters.filter((parameter) => !parameter.deprecated).map((parameter) => parameter.name);
  const nearest = nearestWord(name, known);
  return {
    severity: 'error',
    code: 'NYX_AGENT_PARAMETER_UNKNOWN',
    parameter: name,
    message: `${agent} has no parameter ${JSON.stringify(name)}`,
    remedy: nearest
      ? `Did you mean ${nearest}?`
      : `Use one of its parameters: ${known.length > 0 ? known.join(', ') : 'it has none'}.`,
  };
}

function problemsOfParameter(
  agent: string,
  parameter: ParameterDescription,
  name: string,
  value: string | null,
): AgentProblem[] {
  const problems: AgentProblem[] = [];
  const flaw = value === null ? null : valueProblem(agent, name, parameter, value);
  if (flaw) {
    problems.push({
      severity: 'warning',
      code: 'NYX_AGENT_PARAMETER_INVALID',
      parameter: name,
      message: flaw,
      remedy: 'Check the description of the parameter and correct the value.',
    });
  }
  if (parameter.deprecated && parameter.replacedBy) {
    problems.push({
      severity: 'warning',
      code: 'NYX_AGENT_PARAMETER_DEPRECATED',
      parameter: name,
      message: `the parameter ${name} of ${agent} is deprecated`,
      remedy: `Use ${parameter.replacedBy} instead.`,
    });
  }
  return problems;
}

/**
 * Returns the problems with passing `parameters` to `agent`, in parameter order, with missing parameters last. A `null`
 * value is a secret, which counts as present. The names in `suppliedByExecutor` need not be configured.
 */
export function checkParameters(
  agent: string,
  metadata: AgentMetadata,
  parameters: Readonly<Record<string, string | null>>,
  suppliedByExecutor: readonly string[] = [],
): AgentProblem[] {
  const isFenceAgent = agent.startsWith('fence_');
  const described = new Map(metadata.parameters.map((entry) => [comparable(entry.name, isFenceAgent), entry]));
  const given = new Set(Object.keys(parameters).map((name) => comparable(name, isFenceAgent)));
  const problems: AgentProblem[] = [];
  for (const [name, value] of Object.entries(parameters)) {
    const parameter = described.get(comparable(name, isFenceAgent));
    if (parameter) problems.push(...problemsOfParameter(agent, parameter, name, value));
    else if (!LIBRARY_PARAMETERS.has(name)) problems.push(unknownParameter(agent, name, metadata));
  }
  for (const parameter of metadata.parameters) {
    const oldNames = metadata.parameters.filter((other) => other.replacedBy === parameter.name);
    const isGiven = [parameter, ...oldNames].some((entry) => given.has(comparable(entry.name, isFenceAgent)));
    const hasDefault = parameter.defaultValue !== null && parameter.defaultValue !== '';
    const isDemanded = parameter.required && !parameter.deprecated && !suppliedByExecutor.includes(parameter.name);
    if (!isDemanded || isGiven || hasDefault) continue;
    problems.push({
      severity: 'error',
      code: 'NYX_AGENT_PARAMETER_MISSING',
      parameter: parameter.name,
      message: `${agent} requires the parameter ${parameter.name}, which is not set`,
      remedy: parameter.shortDescription
        ? `Add ${parameter.name} (${parameter.shortDescription}).`
        : `Add ${parameter.name}.`,
    });
  }
  return problems;
}
