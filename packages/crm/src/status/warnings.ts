/** The problems of the verdict that have a code: those that the nodes report, and those that follow from the state. */

import {
  constraintsToAdd,
  deviceDefects,
  devicesFor,
  type FenceDevice,
  missingTies,
  splitSecrets,
  unfencingDevices,
  unsafeRequirements,
  withoutNumber,
} from '@nyx/config';
import type { ResourceStatus, Warning } from '@nyx/contract';
import { nextStepOf, type StepDraft } from '@nyx/contract/problems';
import { inSteps, joinSentences, listed, listedInFull, type NyxErrorCode, t, translated } from '@nyx/foundation';
import { volumesNeedingPacemaker } from '../health/pacemaker-handlers.ts';
import { pendingAbsentNodes } from '../replicated/apply/nodes/presence.ts';
import { isOnline } from '../replicated/machines/node-machine.ts';
import type { CredentialUse } from '../replicated/messages/access-summary.ts';
import { revokedUseIdentity } from '../replicated/reporting/credential-uses.ts';
import { reportingOf } from '../replicated/reporting/journal.ts';
import { describeFailedStops, unfencingError } from '../replicated/rules/access.ts';
import { describeLaunchFailure, reportedLaunchFailures } from '../replicated/rules/launch-reports.ts';
import { canResetItself } from '../replicated/rules/self-reset.ts';
import { bansIn } from '../replicated/state/agent-attributes.ts';
import { type DeviceRecord, findBlocked, findNode, isNodeOnline } from '../replicated/state/cluster-state.ts';
import { failedStopsOn } from '../replicated/state/failures.ts';
import { pendingFencing } from '../replicated/state/fencing-operation.ts';
import { unfitReason } from '../replicated/state/fitness.ts';
import { mayRun } from '../replicated/state/instance-queries.ts';
import { keysToRotate } from '../replicated/state/retired-keys.ts';
import { renderPhrase } from '../reporting/phrases.ts';
import { warning } from '../reporting/warning.ts';
import { clusterModel } from '../scheduling/cluster-model.ts';
import { databaseWarnings } from './database-status.ts';
import { isChecked } from './fencing-status.ts';
import { replicaWarnings } from './replica-status.ts';
import { standbyWarnings } from './standby-on-fail.ts';
import type { DetailedWarning, Subject } from './verdict/problem.ts';
import type { StatusInput } from './view-input.ts';
import { describeRecoveryRisk, waitWarnings } from './waits.ts';
import { awaitsWatchdogOf, hasPeerWon, lacksWin, witnessStatus } from './witness-status.ts';
import { witnessWarnings } from './witness-warnings.ts';

/** Returns all warnings. `resources` is the resource list of the same status. */
export function warningsOf(input: StatusInput, resources: readonly ResourceStatus[]): DetailedWarning[] {
  const witness = witnessStatus(input);
  return [
    ...input.frozenBy,
    ...reportedProblems(input),
    ...waitWarnings(input),
    ...unfitWarnings(input),
    ...networkWarnings(input),
    ...fencingWarnings(input),
    ...missingDeviceWarnings(input),
    ...sparedNodeWarnings(input),
    ...unfencingWarnings(input),
    ...revokedUseWarnings(input),
    ...divergenceWarnings(input),
    ...requirementWarnings(input),
    ...tieWarnings(input),
    ...replicaWarnings(input),
    ...databaseWarnings(input),
    ...handlerWarnings(input),
    ...activityWarnings(input, resources),
    ...launchWarnings(input),
    ...banWarnings(input),
    ...standbyWarnings(input),
    ...removalWarnings(input),
    ...keyWarnings(input),
    ...(witness ? witnessWarnings(input, witness) : []),
  ];
}

/** A node reports the subject of a problem as text. These codes have one that other problems refer to. */
const REPORTED_SUBJECTS: Readonly<Record<string, (text: string) => Subject>> = {
  NYX_CLUSTER_LINK_UNUSABLE: (text) => ({ type: 'link', link: Number(text) }),
  NYX_CLUSTER_DATAGRAMS_REJECTED: (text) => ({ type: 'sender', nameOrAddress: text }),
  NYX_HOST_CHECK_FAILED: (text) => ({ type: 'check', resource: text }),
  NYX_HOST_JOB_FAILED: (text) => ({ type: 'check', resource: text }),
  NYX_HOST_SECRET_MISSING: (text) => ({ type: 'secrets', names: [text] }),
  NYX_HOST_SECRET_WRITABLE: (text) => ({ type: 'secrets', names: text.split(' ') }),
} satisfies Partial<Record<NyxErrorCode, (text: string) => Subject>>;

/** Merges the lists of the online nodes in the order of their names, so that all members show the same. */
function reportedProblems({ state, self, isCurrent, ownProblems }: StatusInput): DetailedWarning[] {
  const peers = reportingOf(state).nodeProblems.filter(
    ({ node }) => isCurrent && node !== self.name && isNodeOnline(state, node),
  );
  const lists = [...peers, { node: self.name, problems: ownProblems }].sort((one, other) =>
    one.node < other.node ? -1 : 1,
  );
  const alike = Map.groupBy(
    lists.flatMap(({ node, problems }) => problems.map((problem) => ({ ...problem, reportedBy: node }))),
    ({ code, subject, nodes }) => JSON.stringify([code, subject, nodes]),
  );
  return [...alike.values()]
    .flatMap((reports) => reports.slice(0, 1))
    .map(({ code, message, remedy, subject, nodes, isCritical, reportedBy }) => ({
      code,
      message,
      remedy,
      problem: {
        ...(REPORTED_SUBJECTS[code] && { subject: REPORTED_SUBJECTS[code](subject) }),
        identity: [code, subject],
        nodes,
        reportedBy,
        ...(isCritical && { severity: 'critical' }),
      },
    }));
}

/** For this node, uses the local observation, because a node that has not joined can report nothing. */
const unfitWarnings = ({ state, configuration, ownFitness }: StatusInput): DetailedWarning[] =>
  [ownFitness, ...state.nodes.filter((node) => isOnline(node) && node.name !== ownFitness.name)].flatMap((node) => {
    const reason = unfitReason(node);
    if (reason === null) return [];
    const { name } = node;
    const repair =
      node.diskError === null
        ? t`Check the system disk, the free space in /run and the process limit on ${name}.`
        : t`Repair the system disk of ${name}. Until then, or until ${name} leaves the cluster, changes are refused.`;
    const powerOff =
      node.launchError !== null && canResetItself(state, configuration, name)
        ? t`A reset by its watchdog can bring ${name} back before a takeover. If it cannot be repaired, power it off, which interrupts its services.`
        : null;
    const remedy = joinSentences([repair, powerOff]);
    const problem = { kind: 'node', identity: ['unfit'], nodes: [name] } as const;
    return [{ ...warning('NYX_CLUSTER_NODE_UNFIT', renderPhrase(reason), remedy), problem }];
  });

/**
 * Warns about members with a network failure. For this node, uses the local observation instead of the replicated one.
 */
const networkWarnings = ({ state, self, ownNetworkFailure }: StatusInput): Warning[] =>
  state.nodes.flatMap((node) => {
    const reason =
      node.name === self.name ? ownNetworkFailure : isOnline(node) ? (node.networkFailure?.reason ?? null) : null;
    return reason ? [warning('NYX_CLUSTER_NETWORK_BROKEN', t`${node.name} has a network failure: ${reason}`)] : [];
  });

function keyWarnings({ state }: StatusInput): DetailedWarning[] {
  const identity = keysToRotate(state);
  if (identity.length === 0) return [];
  const message = t`the cluster key must be rotated, because a replaced host still has it`;
  return [{ ...warning('NYX_CLUSTER_KEY_ROTATION_DUE', message), problem: { identity } }];
}

const EFFECT_NAMES: Readonly<Record<CredentialUse['effect']['kind'], (name: string) => string | null>> = {
  user: (name) => t`the user ${name}`,
  token: (name) => t`the token ${name}`,
  invitation: (name) => t`the invitation ${name}`,
  node: (name) => t`the node ${name}`,
  configuration: () => t`the configuration`,
  other: () => null,
};

function revokedUseWarnings({ state }: StatusInput): DetailedWarning[] {
  const { revoked } = reportingOf(state).credentialUses;
  if (revoked.length === 0) return [];
  const requesters = listedInFull([...new Set(revoked.map(({ by }) => by))]);
  const effects = [...new Set(revoked.flatMap(({ effect: { kind, name } }) => EFFECT_NAMES[kind](name) ?? []))];
  const message =
    effects.length === 0
      ? t`a revoked credential was used while the nodes were separated: ${requesters} sent commands`
      : t`a revoked credential was used while the nodes were separated: ${requesters} created or changed ${listedInFull(effects)}`;
  return [
    { ...warning('NYX_CLUSTER_REVOKED_CREDENTIAL_USED', message), problem: { identity: revokedUseIdentity(state) } },
  ];
}

function unfencingWarnings({ state, configuration }: StatusInput): Warning[] {
  if (!configuration) return [];
  return state.nodes.filter(isOnline).flatMap(({ name }) => {
    const stuck = describeFailedStops(state, name);
    const error = unfencingError(state, configuration, name);
    if (stuck !== null) {
      const message = t`${name} was fabric-fenced and cannot be unfenced, because it failed to stop ${stuck}`;
      const remedy = t`Reboot ${name}. Or stop ${stuck} there manually, then run: [[nyxctl cleanup]]`;
      return [warning('NYX_CLUSTER_UNFENCING_FAILS', message, remedy)];
    }
    if (error === null) return [];
    const devices = unfencingDevices(configuration, name).map(({ id }) => id);
    const message = t`unfencing of ${name} using ${listed(devices)} failed: ${error}`;
    return [warning('NYX_CLUSTER_UNFENCING_FAILS', message, t`Fix the cause on ${name}. Nyx retries automatically.`)];
  });
}

/** A new value of a shared secret would break the other devices that use it. */
const sharedSecretAdvice = ({ id, parameters }: FenceDevice, working: readonly FenceDevice[]): readonly string[] =>
  Object.entries(splitSecrets(parameters).secrets).flatMap(([key, name]) => {
    const users = working.filter((other) => Object.values(splitSecrets(other.parameters).secrets).includes(name));
    if (users.length === 0) return [];
    const own = `${id}-${key}`;
    return t`Do not change the secret ${name}, which works for ${listed(users.map((each) => each.id))}. For another value, run \`nyxctl secret set ${own}\`, and then \`nyxctl fence-device set ${id} ${key}='{ secret: ${own} }'\`.`;
  });

function deviceStep(device: FenceDevice, record: DeviceRecord, working: readonly FenceDevice[]): StepDraft {
  const { id } = device;
  const { distrustReason, misreportedNodes, failsDespiteChecks } = record;
  const test = { type: 'test-fencing' } as const;
  const cleanup = { type: 'cleanup' } as const;
  if (misreportedNodes?.length)
    return nextStepOf(
      t`Check which machine the device really controls (address, plug or port) and correct its settings. Nyx checks it every minute; to check it now, run: [[nyxctl fence-device test ${id}]]`,
      test,
    );
  if (distrustReason)
    return nextStepOf(
      t`Check which machine the device really controls (address, plug or port) and correct its settings, then run: [[nyxctl cleanup]]`,
      cleanup,
    );
  if (failsDespiteChecks)
    return nextStepOf(
      t`Status checks of the fence device do not detect this failure. Make sure that the device's login account is allowed to control power, then run: [[nyxctl cleanup]]`,
      cleanup,
    );
  return nextStepOf(
    joinSentences([
      t`Repair the fence device: check its network, and its address, user and password in \`nyxctl config show\`. To correct them, use \`nyxctl fence-device set ${id} KEY=VALUE\`, or \`nyxctl secret set NAME\` for a secret.`,
      ...sharedSecretAdvice(device, working),
      t`For a diagnosis, and after the repair, run: [[nyxctl fence-device test ${id}]]`,
    ]),
    test,
  );
}

const fenceAddExample = (node: string): string =>
  `nyxctl fence-device add power-${node} fence_ipmilan targets=[${node}] ip=ADDRESS username=USER password='{ secret: bmc }' lanplus=1`;

function fencingWarnings(input: StatusInput): DetailedWarning[] {
  const { state, configuration } = input;
  const warnings: DetailedWarning[] = [];
  // A single node cannot run a service twice.
  if (configuration?.fencing.enabled === false && configuration.nodes.length > 1) {
    const [{ name } = { name: 'NODE' }] = configuration.nodes;
    warnings.push(
      warning(
        'NYX_CLUSTER_UNFENCED',
        t`fencing is disabled: a service may run on two nodes at once`,
        t`Add a fence device for each node, for example: [[${fenceAddExample(name)}]]`,
      ),
    );
  }
  const devices = configuration?.fencing.devices ?? [];
  const working = devices.filter(({ id }) => state.devices[id]?.state === 'working');
  for (const device of devices) {
    const defect = deviceDefects(devices).get(device.id);
    if (defect) {
      const remedy = joinSentences([
        translated(defect.remedy),
        t`Until then, Nyx does not use the device. To change it, run: [[nyxctl config edit]]`,
      ]);
      const subject = { type: 'device', device: device.id, fault: 'unsafe' } as const;
      const problem = { subject, identity: [device.id], nodes: device.targets };
      warnings.push({ ...warning('NYX_CONFIG_UNSAFE_FENCE_DEVICE', defect.problem, remedy), problem });
      continue;
    }
    const record = state.devices[device.id];
    const error = record?.distrustReason ?? (isChecked(state, device) ? record?.failure : null);
    if (!record || !error) continue;
    const summary = record.distrustReason
      ? t`fence device ${device.id} is no longer trusted`
      : t`fence device ${device.id} is not working`;
    const nextStep = deviceStep(device, record, working);
    warnings.push({
      ...warning('NYX_CLUSTER_FENCING_FAILS', `${summary}: ${renderPhrase(error)}`, nextStep.text),
      // The wording of an agent's error changes between checks, which must not end an acknowledgment.
      problem: {
        subject: {
          type: 'device',
          device: device.id,
          fault: record.distrustReason === null ? 'failing' : 'distrusted',
        },
        identity: [device.id, record.distrustReason !== null],
        summary,
        error: renderPhrase(error),
        nextStep,
        nodes: device.targets,
      },
    });
  }
  return [...warnings, ...failedFencingWarnings(input)];
}

/** Returns the step that ends a blocked failover without a risk. The device cannot be changed before that, but its secret can. */
function fencingRepair({ state, configuration }: StatusInput, target: string): string[] {
  const devices = configuration ? devicesFor(configuration, target) : [];
  const device = devices.find(({ id }) => state.devices[id]?.state === 'failing') ?? devices[0];
  if (!device) return [];
  const secretsOf = ({ parameters }: typeof device): string[] => Object.values(splitSecrets(parameters).secrets);
  const [secret] = secretsOf(device);
  const sharing = (configuration?.fencing.devices ?? [])
    .filter((other) => other.id !== device.id && secretsOf(other).some((name) => name === secret))
    .map(({ id }) => id);
  return [
    joinSentences([
      t`Repair the fence device: check the network path to it, its password, and its permission to control power.`,
      ...(secret ? [t`Only its secret can be changed now, with \`nyxctl secret set ${secret}\`.`] : []),
      ...(sharing.length > 0 ? [t`That also changes it for ${listed(sharing)}.`] : []),
      t`Nyx retries automatically. To test it, run: [[nyxctl fence-device test ${device.id}]].`,
    ]),
  ];
}

const failedFencingWarnings = (input: StatusInput): DetailedWarning[] =>
  pendingFencing(input.state).flatMap(({ target, phase, attempt, lastError }): DetailedWarning[] => {
    const hasDevice = phase !== 'no-device';
    if (awaitsWatchdogOf(input, target) || (hasDevice && lastError === null)) return [];
    // This is an earlier order to reset, perhaps for this node. The witness decides first, and has its own problem.
    if (!hasDevice && (lacksWin(input) || hasPeerWon(input))) return [];
    const error = renderPhrase(lastError ?? t`no device can fence it`);
    const repair = hasDevice ? fencingRepair(input, target) : [];
    const remedy = inSteps([
      ...repair,
      t`If failover stays blocked, make sure that ${target} is powered off, which interrupts its services. A takeover while it runs can destroy data. Then run: [[nyxctl recover]]`,
    ]);
    const absent = pendingAbsentNodes(input).filter(({ name }) => name === target);
    const base = hasDevice
      ? warning('NYX_CLUSTER_FENCING_FAILS', t`fencing of ${target} failed (attempt ${attempt}): ${error}`, remedy)
      : warning('NYX_CLUSTER_NO_FENCE_DEVICE', t`${target} must be fenced, but ${error}`, remedy);
    const problem = {
      kind: 'fencing',
      identity: ['failed'],
      severity: 'critical',
      summary: t`Failover is blocked: ${target} could not be fenced.`,
      ...(hasDevice ? { error } : { causes: [error] }),
      nextStep: nextStepOf(remedy, { type: 'recover', node: target }),
      details: [
        absent.length > 0 ? describeRecoveryRisk(input, absent) : null,
        hasDevice ? null : t`Configure a fence device for ${target}.`,
      ],
      nodes: [target],
    } as const;
    return [{ ...base, problem }];
  });

/**
 * Includes nodes that run no resources, because their failure would still block a replicated disk and every start. A
 * node that is waiting to be fenced gets its warning from `fencingWarnings`.
 */
function missingDeviceWarnings({ state, configuration }: StatusInput): DetailedWarning[] {
  if (!configuration?.fencing.enabled || configuration.watchdog?.selfFencing || configuration.nodes.length < 2)
    return [];
  // The state of the witness says whether a watchdog replaces the device.
  if (configuration.witness) return [];
  const remedyFor = (name: string): string => {
    const command = fenceAddExample(name);
    return configuration.nodes.length === 2
      ? t`Add a witness (\`nyxctl witness add URL\`) or a fence device, for example: [[${command}]]`
      : t`Add a fence device, for example: [[${command}]]`;
  };
  return state.nodes
    .filter(({ name }) => !pendingFencing(state).some(({ target }) => target === name))
    .filter((node) => isOnline(node) && devicesFor(configuration, node.name).length === 0)
    .map(({ name }) => ({
      ...warning(
        'NYX_CLUSTER_NO_FENCE_DEVICE',
        t`${name} has no fence device: if it fails, failover is blocked until an operator confirms that it is powered off`,
        remedyFor(name),
      ),
      problem: { nodes: [name] },
    }));
}

function sparedNodeWarnings({ state, configuration, plan, epochMs, clusterMs }: StatusInput): DetailedWarning[] {
  if (!configuration || !plan?.assignment.resources.some(({ blocked }) => blocked)) return [];
  return clusterModel({ state, configuration, epochMs, clusterMs, quorate: true })
    .nodes.flatMap(({ name, blocksOnFailedStop }) => (blocksOnFailedStop ? [name] : []))
    .filter((node) => plan.assignment.resources.some((each) => each.blocked && each.currentNodes.includes(node)))
    .map((node) => {
      const stuck = failedStopsOn(state, node);
      const resource = withoutNumber(stuck[0] ?? '');
      const message = t`${node} could not stop ${listed(stuck)}, and is not fenced because no other node could take over`;
      const remedy = t`The recovery can interrupt the service. Fix the error that the resource agent reports, or stop the resource manually. Then run: [[nyxctl cleanup ${resource} --node ${node}]]`;
      const nextStep = nextStepOf(remedy, { type: 'cleanup', resource, node });
      return { ...warning('NYX_CLUSTER_STOP_BLOCKED', message, remedy), problem: { nextStep } };
    });
}

const handlerWarnings = ({ state, configuration, isCurrent }: StatusInput): DetailedWarning[] =>
  (configuration && isCurrent ? volumesNeedingPacemaker({ state, configuration }) : []).map(
    ({ resource, name, node, paths }) => ({
      ...warning(
        'NYX_CLUSTER_HANDLER_NEEDS_PACEMAKER',
        t`a DRBD handler of ${resource} on ${node} needs Pacemaker, so DRBD can refuse a promotion there in a failover`,
        t`On ${node}, remove the handlers that call Pacemaker from ${listed(paths)}, and set fence-peer to "/run/nyx/programs/drbd-fence-peer ${name}" in the resource ${name}. If configuration management writes these files, change them there too.`,
      ),
      problem: { nodes: [node] },
    }),
  );

const divergenceWarnings = ({ state }: StatusInput): Warning[] =>
  state.divergences.map((entry) =>
    warning(
      'NYX_CLUSTER_DIVERGED',
      t`${entry.node} made changes while separated from the other nodes (${renderPhrase(entry.versions)}), which the cluster has not kept; its configuration is saved on ${entry.node}`,
      t`Compare the saved and the current configuration. If they are equal, something else has changed, such as a user, a standby or the primary of a database. To use the saved one, run on ${entry.node}: [[${entry.node}# nyxctl config apply ${entry.file}]]. To keep the current one, run: [[nyxctl config show --output FILE && nyxctl config apply FILE]]`,
    ),
  );

const requirementWarnings = ({ configuration }: StatusInput): Warning[] =>
  (configuration ? unsafeRequirements(configuration) : []).map(({ problem }) =>
    warning(
      'NYX_CONFIG_UNSAFE_REQUIRES',
      problem,
      t`Nyx ignores the value and waits for fencing. To remove it, run: [[nyxctl config edit]]`,
    ),
  );

/** An observer's constraints are Pacemaker's, and the import has warned of them. */
const tieWarnings = ({ configuration }: StatusInput): Warning[] =>
  (configuration && !configuration.observing ? missingTies(configuration) : []).map((tie) =>
    warning(tie.code, tie.problem, constraintsToAdd(tie)),
  );

/** A node that can launch no agent at all has one warning as an unfit node. */
const launchWarnings = ({ state, configuration }: StatusInput): DetailedWarning[] =>
  (configuration ? reportedLaunchFailures(state, configuration) : [])
    .filter(({ node }) => !findNode(state, node)?.launchError)
    .map((instance) => ({
      ...warning('NYX_CLUSTER_LAUNCH_FAILED', describeLaunchFailure(instance)),
      problem: {
        subject: { type: 'launch', resource: withoutNumber(instance.resource), node: instance.node },
        identity: [instance.resource, instance.node, instance.state, instance.launchFailure?.reason],
      },
    }));

const banWarnings = ({ state }: StatusInput): DetailedWarning[] =>
  bansIn(state.agentAttributes).map(({ node, resource }) => {
    const message = t`${resource} was banned from ${node} with crm_resource --ban, by an operator or by its resource agent`;
    const remedy = t`If the agent set the ban, first fix the error that it logged on ${node}. Then run: [[nyxctl cleanup ${resource} --node ${node}]]`;
    const nextStep = nextStepOf(remedy, { type: 'cleanup', resource, node });
    return { ...warning('NYX_CLUSTER_RESOURCE_BANNED', message, remedy), problem: { nextStep, nodes: [node] } };
  });

const activityWarnings = ({ state }: StatusInput, resources: readonly ResourceStatus[]): DetailedWarning[] =>
  resources.flatMap(({ id, group, activeOn, instances }): DetailedWarning[] => {
    if (activeOn.length < 2 || instances !== null) return [];
    const base = warning('NYX_CLUSTER_MULTIPLY_ACTIVE', t`${id} is active on ${listed(activeOn)} at the same time`);
    if (!findBlocked(state, id)) return [base];
    // All members of a group must remain on the same node.
    const resource = group ?? id;
    const remedy = t`Choose the node that keeps ${resource}, and stop it manually on the other nodes, which interrupts its clients there. Check its data, then run: [[nyxctl cleanup ${resource}]]`;
    return [{ ...base, remedy, problem: { nextStep: nextStepOf(remedy, { type: 'cleanup', resource }) } }];
  });

/** Warns about retired resources that may still be running, because the resource list shows them like configured ones. */
function removalWarnings({ state }: StatusInput): Warning[] {
  const retired = new Set(state.removal?.retired);
  // A stop that only takes its time needs no operator, and must cause no alert.
  const isStuck = (id: string, node: string): boolean =>
    state.settled || findBlocked(state, id) !== undefined || !isNodeOnline(state, node);
  return state.instances
    .filter((each) => retired.has(withoutNumber(each.resource)) && mayRun(each))
    .filter(({ resource, node }) => isStuck(withoutNumber(resource), node))
    .map(({ resource, node }) =>
      warning(
        'NYX_CLUSTER_REMOVED_RUNS',
        t`${resource} was removed from the configuration but may still be running on ${node}`,
      ),
    );
}
