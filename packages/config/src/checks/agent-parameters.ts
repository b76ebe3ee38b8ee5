/**
 * Compares agent parameters with the agent's metadata. Agents read parameters and accept values that they do not
 * declare, so the only errors are a missing required parameter, and an undeclared one that resembles a Nyx setting.
 */
import { nearestWord, t } from '@nyx/foundation';
import type { Path } from '../document/places.ts';
import { quoted } from '../document/text-forms.ts';
import type { AgentDescription } from '../document/validation-environment.ts';
import { type CheckContext, pathName } from './check-context.ts';
import type { AgentUse } from './found-resources.ts';
import { settingMeant } from './mistaken-settings.ts';

type Parameter = AgentDescription['parameters'][number];

/** The OCF shell library handles these parameters for every agent. */
const LIBRARY_PARAMETERS: readonly string[] = ['trace_ra', 'trace_file', 'trace_dir', 'OCF_CHECK_LEVEL'];
/** Nyx passes the action and the target node to a fence agent on each call. */
const CALL_PARAMETERS: readonly string[] = ['action', 'plug', 'port', 'nodename'];

export function checkAgentParameters(context: CheckContext, use: AgentUse, { parameters }: AgentDescription): void {
  const { document, places, problems } = context;
  const path = [...use.path, 'parameters'];
  const everywhere = checkValues(context, use, parameters, path, use.parameters);
  const overrides = Object.entries(use['parameters-on'] ?? {}).map(([nodes, values]) => ({
    nodes,
    names: checkValues(context, use, parameters, [...use.path, 'parameters-on', nodes], values),
  }));
  if (use.parameters === undefined && places.has(path)) return;
  for (const { name, required, deprecated, defaultValue } of parameters) {
    const isSupplied = use.kind === 'fence' && CALL_PARAMETERS.includes(name);
    if (!required || deprecated || defaultValue || isSupplied || everywhere.includes(name)) continue;
    const setOn = overrides.filter(({ names }) => names.includes(name)).map(({ nodes }) => nodes);
    if (setOn.length > 0 && Object.keys(document.nodes ?? {}).every((node) => setOn.includes(node))) continue;
    problems.report(places.value([...use.path, 'agent']), {
      severity: setOn.length > 0 ? 'warning' : 'error',
      code: 'NYX_CONFIG_MISSING_PARAMETER',
      message:
        setOn.length > 0
          ? t`${pathName(use.path)} may be missing the parameter ${quoted(name)} on some nodes, and the agent ${quoted(use.agent)} requires it`
          : t`${pathName(use.path)} is missing the parameter ${quoted(name)}, which the agent ${quoted(use.agent)} requires`,
      remedy: t`Add ${quoted(name)} under \`parameters\`. If the agent works without it, set it to "".`,
    });
  }
}

/** Checks one mapping of parameters, and returns the declared names that it sets. */
function checkValues(
  { document, places, problems }: CheckContext,
  use: AgentUse,
  declared: readonly Parameter[],
  parent: Path,
  values: Readonly<Record<string, unknown>> = {},
): readonly string[] {
  const { kind, agent } = use;
  // Fence agents treat `-` and `_` as equal.
  const normalize = (name: string): string => (kind === 'fence' ? name.replaceAll('-', '_') : name);
  const known = new Map(declared.map((parameter) => [normalize(parameter.name), parameter]));
  return Object.entries(values).flatMap(([name, value]) => {
    const path = [...parent, name];
    const parameter = known.get(normalize(name));
    if (!parameter) {
      if (agent.startsWith('ocf:') && LIBRARY_PARAMETERS.includes(name)) return [];
      const setting = CALL_PARAMETERS.includes(name) ? null : settingMeant(document, use, name, [...known.keys()]);
      if (setting !== null) {
        problems.report(places.key(path), {
          code: 'NYX_CONFIG_UNKNOWN_PARAMETER',
          message: t`the agent ${quoted(agent)} declares no parameter ${quoted(name)}, and the Nyx setting is named ${quoted(setting)}`,
          remedy: t`Set ${quoted(setting)} instead. In the configuration file, it does not belong under \`parameters\`.`,
        });
        return [];
      }
      const near = nearestWord(name, known.keys());
      problems.report(places.key(path), {
        severity: 'warning',
        code: 'NYX_CONFIG_UNKNOWN_PARAMETER',
        message: t`the agent ${quoted(agent)} declares no parameter ${quoted(name)}, and probably ignores it`,
        allowed: known.size === 0 ? undefined : [...known.keys()].join(', '),
        remedy: near === null ? t`Remove the parameter, unless the agent reads it.` : t`Did you mean ${quoted(near)}?`,
      });
      return [];
    }
    const allowed = typeof value === 'string' ? valueProblem(value, parameter) : null;
    if (allowed !== null) {
      problems.report(places.value(path), {
        severity: 'warning',
        code: 'NYX_CONFIG_PARAMETER_VALUE',
        message: t`${pathName(path)} is ${quoted(String(value))}, which does not have the type that the agent ${quoted(agent)} declares`,
        allowed,
        remedy: t`Correct the value, unless the agent handles it.`,
      });
    }
    return [parameter.name, parameter.replacedBy ?? parameter.name];
  });
}

/** Describes the declared type if `value` does not have it, and nothing else in the metadata allows the value. */
function valueProblem(value: string, parameter: Parameter): string | null {
  const { defaultValue, longDescription = '' } = parameter;
  // Filesystem declares `force_unmount` as a boolean, and describes the value "safe".
  const isDescribed = ['"', "'", '`'].some((quote) => longDescription.includes(quote + value + quote));
  // Some agents declare the wrong type, such as integer for a duration. Their own default value shows that.
  const isMisdeclared = !!defaultValue && typeProblem(defaultValue, parameter) !== null;
  return value === '' || isDescribed || isMisdeclared ? null : typeProblem(value, parameter);
}

function typeProblem(value: string, parameter: Parameter): string | null {
  switch (parameter.type) {
    case 'integer':
      return /^[+-]?\d+$/.test(value) ? null : t`a whole number`;
    case 'boolean':
      return /^(true|false|yes|no|on|off|0|1|y|n)$/i.test(value) ? null : t`\`true\` or \`false\``;
    case 'select':
      return parameter.options.length === 0 || parameter.options.includes(value) ? null : parameter.options.join(', ');
    default:
      return null;
  }
}
