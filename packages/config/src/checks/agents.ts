/** Validates agents and their parameters against the agents installed on this host. */
import { listedAgents, nearestWord, systemdUnit, t } from '@nyx/foundation';
import { quoted } from '../document/text-forms.ts';
import type { AgentDescription, KnownAgents } from '../document/validation-environment.ts';
import type { PartialDocument } from '../schema/document-schema.ts';
import { checkAgentParameters } from './agent-parameters.ts';
import { type CheckContext, type LocalNeeds, pathName, readEntriesOf } from './check-context.ts';
import { type AgentUse, isPromotable, readPrimitives } from './found-resources.ts';

export function agentUses(document: PartialDocument): readonly AgentUse[] {
  const devices = document.fencing === 'unfenced' ? [] : readEntriesOf(document.fencing);
  const uses = [
    ...devices.map(([id, device]) => ({ path: ['fencing', id], kind: 'fence' as const, ...device })),
    ...readPrimitives(document).map(({ path, primitive }) => ({ path, kind: 'resource' as const, ...primitive })),
  ];
  return uses.flatMap(({ path, kind, agent, ...use }) =>
    agent === undefined ? [] : [{ path, kind, agent, parameters: use.parameters, 'parameters-on': onNodes(use) }],
  );
}

/** Returns the systemd units that are cluster resources, including those of init scripts. */
export const managedUnits = (document: PartialDocument): readonly string[] =>
  agentUses(document)
    .flatMap(({ agent }) => /^(?:systemd|service|lsb):(.+)/.exec(agent)?.[1] ?? [])
    .map(systemdUnit);

const onNodes = (use: object): AgentUse['parameters-on'] =>
  'parameters-on' in use ? (use['parameters-on'] as AgentUse['parameters-on']) : undefined;

export function checkAgents(context: CheckContext, needs: LocalNeeds): void {
  const { agents } = context.surroundings;
  for (const use of agentUses(context.document)) {
    const isNeeded = needs.software(use.path);
    if (!agents || (isNeeded && !checkInstalled(context, use, agents))) continue;
    const description = agents.descriptions.get(use.agent);
    if (!description) continue;
    checkAgentParameters(context, use, description);
    checkActions(context, use, description);
    checkBuiltIn(context, use, description);
    // A ban does not keep systemd from starting a second instance.
    if (isNeeded || needs.probes(use.path)) checkBoot(context, use, description);
    if (!isNeeded) continue;
    checkUnit(context, use, description);
    checkPrograms(context, use, description);
    checkRejection(context, use, agents);
  }
}

function checkRejection({ places, problems }: CheckContext, { path, agent }: AgentUse, known: KnownAgents): void {
  const [section, top, key, member] = path;
  const id = String(key === 'group' ? member : top);
  const reason = section === 'resources' ? known.rejections?.get(id) : undefined;
  if (reason === undefined) return;
  problems.report(places.key(path), {
    severity: 'warning',
    code: 'NYX_CONFIG_AGENT_REJECTS',
    message: t`the agent ${quoted(agent)} rejects the parameters of ${id} on this node: ${reason}`,
    remedy: t`Correct the parameters, because a failed start can move the whole service. Ignore this if the agent only misses something that is absent until the resource starts, such as a file on a replicated disk.`,
  });
}

/** Warns about a service that is enabled at boot, because it would start even while it runs on another node. */
function checkBoot(context: CheckContext, { path, agent }: AgentUse, { disableCommand }: AgentDescription): void {
  if (!disableCommand) return;
  context.problems.report(context.places.value([...path, 'agent']), {
    severity: 'warning',
    code: 'NYX_CONFIG_STARTED_AT_BOOT',
    message: t`this host starts ${quoted(agent)} at boot, even if the cluster is running it on another node`,
    remedy: t`Run \`${disableCommand}\` on every node. The cluster starts the service itself.`,
    command: disableCommand,
  });
}

const installation = (command: string) => ({
  remedy: t`Run \`${command}\` on every node that may run the agent.`,
  command,
});

function checkUnit(context: CheckContext, { path }: AgentUse, { hazards = [] }: AgentDescription): void {
  if (hazards.length === 0) return;
  const managed = managedUnits(context.document);
  // An empty list of monitors says that the operator expects no failure detection, as for a unit without a daemon.
  const monitors = readPrimitives(context.document).find((each) => pathName(each.path) === pathName(path))?.primitive
    .operations?.monitor;
  const isUnmonitored = Array.isArray(monitors) && monitors.length === 0;
  for (const { unlessManaged = [], ...hazard } of hazards) {
    if (isUnmonitored && hazard.code === 'NYX_CONFIG_UNIT_STATE_MEANINGLESS') continue;
    if (unlessManaged.some((unit) => managed.includes(unit))) continue;
    context.problems.report(context.places.value([...path, 'agent']), { severity: 'warning', ...hazard });
  }
}

function checkPrograms(context: CheckContext, { path, agent }: AgentUse, { missingPrograms }: AgentDescription): void {
  for (const { program, package: name } of missingPrograms ?? []) {
    context.problems.report(context.places.value([...path, 'agent']), {
      severity: 'warning',
      code: 'NYX_CONFIG_PROGRAM_MISSING',
      message: t`the agent ${quoted(agent)} needs the program ${quoted(program)}, which is not installed on this host`,
      ...(name === null
        ? { remedy: t`Install the program on every node that may run the agent.` }
        : installation(`apt-get install -y ${name}`)),
    });
  }
}

function checkBuiltIn(
  { places, problems }: CheckContext,
  { path, agent }: AgentUse,
  { isBuiltIn }: AgentDescription,
): void {
  const setting = [...path, 'built-in'];
  if (isBuiltIn !== false || !places.has(setting)) return;
  problems.report(places.key(setting), {
    severity: 'warning',
    code: 'NYX_CONFIG_WITHOUT_EFFECT',
    message: t`\`built-in\` has no effect because the agent ${quoted(agent)} has only one implementation`,
    remedy: t`Remove \`built-in\`.`,
  });
}

/** Checks that the agent supports the actions that the resource needs, so that it does not fail on first use. */
function checkActions(context: CheckContext, { path, agent }: AgentUse, { actions }: AgentDescription): void {
  const [section, top = ''] = path;
  if (!actions) return;
  if (section !== 'resources') return checkUnfencing(context, String(top), agent, actions);
  const has = (action: string): boolean => actions.some(({ name }) => name === action);
  const isPromoted = path.length > 2 && isPromotable(context.document, String(top));
  if (isPromoted && !has('promote')) {
    context.problems.report(context.places.value([...path, 'agent']), {
      // A script may implement an action that its metadata omits.
      severity: agent.startsWith('ocf:') ? 'warning' : 'error',
      code: 'NYX_CONFIG_WRONG_VALUE',
      message: t`${pathName(['resources', top])} is promotable, but the agent ${quoted(agent)} declares no \`promote\` action`,
      allowed: t`an agent with the actions \`promote\` and \`demote\``,
      remedy: t`Use another agent, or write \`clone\` instead of \`promotable\`.`,
    });
  }
  const live = [...path, 'live-migration'];
  if (!context.places.has(live) || has('migrate_to')) return;
  context.problems.report(context.places.key(live), {
    severity: 'warning',
    code: 'NYX_CONFIG_WITHOUT_EFFECT',
    message: t`the agent ${quoted(agent)} does not support live migration, so the resource is stopped and restarted to move it`,
    remedy: t`Remove \`live-migration\`.`,
  });
}

/**
 * Checks that `unfence` agrees with the agent's metadata. The key is explicit in the configuration because all nodes
 * must use the same value.
 */
function checkUnfencing(
  { document, places, problems }: CheckContext,
  id: string,
  agent: string,
  actions: NonNullable<AgentDescription['actions']>,
): void {
  const device = document.fencing === 'unfenced' ? undefined : document.fencing?.[id];
  const on = actions.find(({ name }) => name === 'on');
  if (device?.unfence === true && !on) {
    problems.report(places.value(['fencing', id, 'unfence']), {
      code: 'NYX_CONFIG_WRONG_VALUE',
      message: t`the fence agent ${quoted(agent)} has no \`on\` action, so it cannot unfence nodes`,
      allowed: t`an agent with the action \`on\`, such as fence_scsi`,
      remedy: t`Remove \`unfence\`, or use another agent.`,
    });
  }
  if (device?.unfence === true || on?.automatic !== true) return;
  problems.report(places.key(['fencing', id]), {
    code: 'NYX_CONFIG_MISSING_KEY',
    message: t`the fence device ${quoted(id)} needs the key \`unfence\`: ${agent} does fabric fencing and gives a node access only after unfencing`,
    allowed: '`unfence: true`',
    remedy: t`Add \`unfence: true\`.`,
  });
}

function checkInstalled(context: CheckContext, use: AgentUse, agents: KnownAgents): boolean {
  const installed = use.kind === 'fence' ? agents.fenceAgents : agents.resourceAgents;
  const [name = use.agent, ...others] = listedAgents(use.agent);
  if ([name, ...others].some((each) => installed.includes(each))) return true;
  const near = similarAgent(name, installed) ?? sameName(use.agent, installed);
  const command = agents.installCommands?.get(use.agent);
  context.problems.report(context.places.value([...use.path, 'agent']), {
    code: 'NYX_CONFIG_UNKNOWN_AGENT',
    message:
      use.kind === 'fence'
        ? t`the fence agent ${quoted(use.agent)} is not installed on this host`
        : t`the agent ${quoted(use.agent)} is not installed on this host`,
    remedy:
      near === null
        ? t`Correct the name, or install the package that contains the agent on every node that may run it.`
        : t`Did you mean ${quoted(near)}?`,
    // A name that a package is known to contain is not misspelled, however similar an installed name is.
    ...(command !== undefined && installation(command)),
  });
  return false;
}

const typeOf = (agent: string): string => agent.slice(agent.lastIndexOf(':') + 1).toLowerCase();

/** The types must be similar too, or the class alone would make all short names resemble each other. */
function similarAgent(agent: string, installed: readonly string[]): string | null {
  const near = nearestWord(agent, installed);
  return near !== null && nearestWord(typeOf(agent), [typeOf(near)]) !== null ? near : null;
}

/** Finds an installed agent of the same type in another class or from another provider. */
function sameName(agent: string, installed: readonly string[]): string | null {
  return installed.find((known) => typeOf(known) === typeOf(agent)) ?? null;
}
