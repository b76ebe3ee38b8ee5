/** Validates fencing: it must be configured or explicitly disabled, and every node should have a fence device. */
import { isNodeName, listed, nearestWord, t } from '@nyx/foundation';
import type { Place } from '../document/document-text.ts';
import type { Path } from '../document/places.ts';
import { listedNames, quoted } from '../document/text-forms.ts';
import { fencing, toConfiguration } from '../document/to-configuration.ts';
import { dataResources } from '../model/data-resources.ts';
import { isTwoEqualNodes } from '../model/defaults.ts';
import { deviceDefects } from '../model/fence-agents.ts';
import type { DocumentValue } from '../schema/document-schema.ts';
import { type CheckContext, pathName, readEntriesOf, readItems } from './check-context.ts';

export function checkFencing(context: CheckContext): void {
  const { document, places, problems } = context;
  const names = Object.keys(document.nodes ?? {});
  // `checkWitness` warns if a cluster with a witness lacks a device that it needs.
  const needsNoDevice = document.watchdog?.['self-fencing'] === true || places.has(['witness']);
  if (document.watchdog?.['self-fencing'] && !places.has(['witness'])) checkSelfFencing(context);
  if (document.fencing === 'unfenced') return;
  if (document.fencing === undefined) {
    // Do not report `fencing` as missing if the key is present but invalid, because that error has already been
    // reported.
    if (places.has(['fencing']) || needsNoDevice) return;
    if (names.length < 2) return reportNothingStarts(context, places.key([]));
    problems.report(places.key([]), {
      code: 'NYX_CONFIG_MISSING_KEY',
      message: t`the configuration is missing the key \`fencing\`, which defines how a lost node is fenced`,
      allowed: t`fence devices by ID, or \`unfenced\``,
      remedy: t`Add fence devices or a witness. To fail over without fencing, at the risk of split brain, write \`fencing: unfenced\`.`,
    });
    return;
  }
  if (!needsNoDevice && Object.keys(document.fencing).length === 0)
    return reportNothingStarts(context, places.key(['fencing']));
  const covered = new Set<string>();
  for (const [id, device] of readEntriesOf(document.fencing)) {
    const targets = readItems(device.targets);
    // A misspelled target gets its own error. Do not also warn that the intended node has no device.
    for (const [, target] of targets)
      covered.add(names.includes(target) ? target : (nearestWord(target, names) ?? target));
    checkTargets(context, id, names);
    checkPlugs(context, id);
    checkCompanions(context, id);
    checkUnfencing(context, id, device);
  }
  if (needsNoDevice) return;
  for (const name of names.filter((name) => !covered.has(name))) {
    problems.report(places.key(['nodes', name]), {
      severity: 'warning',
      code: 'NYX_CONFIG_NODE_WITHOUT_FENCE_DEVICE',
      message: t`no fence device targets ${quoted(name)}, so its resources cannot fail over if the node is lost`,
      remedy: t`Add ${quoted(name)} to the \`targets\` of a fence device.`,
    });
  }
}

/**
 * Reports fence devices that cannot fence safely. Runs before the other semantic checks, and only if schema validation
 * found no errors.
 */
export function checkDeviceDefects({ document, places, problems }: CheckContext): void {
  if (document.fencing === undefined || problems.hasErrors()) return;
  const section = document.fencing as NonNullable<DocumentValue['fencing']>;
  const targets = section === 'unfenced' ? [] : Object.values(section).flatMap((device) => device.targets ?? []);
  // Skip this check if a target name is invalid, because `checkTargets` reports that.
  if (!targets.every(isNodeName)) return;
  const { devices } = fencing(section);
  for (const [id, { problem, remedy }] of deviceDefects(devices)) {
    problems.report(places.key(['fencing', id]), { code: 'NYX_CONFIG_UNSAFE_FENCE_DEVICE', message: problem, remedy });
  }
}

/** Requires consent for replicated or shared data without fencing. Runs only on a document without errors. */
export function checkUnfencedData({ document, places, problems }: CheckContext): void {
  if (document.fencing !== 'unfenced' || problems.hasErrors()) return;
  const configuration = toConfiguration(document as DocumentValue);
  const resources = dataResources(configuration);
  if (configuration.nodes.length < 2 || resources.length === 0 || configuration.defaults.acceptsDataLoss) return;
  problems.report(places.value(['fencing']), {
    code: 'NYX_CONFIG_UNFENCED_DATA',
    message: t`without fencing, a network partition can destroy the data of ${listed(resources)}`,
    remedy: t`Add fence devices or a witness. To accept the risk, write \`accept-data-loss: true\` under \`options\`.`,
  });
}

/** Warns that the scheduler starts no resources while fencing is enabled but no fence device exists. */
function reportNothingStarts({ document, problems }: CheckContext, place: Place): void {
  if (Object.keys(document.resources ?? {}).length === 0) return;
  const isAlone = Object.keys(document.nodes ?? {}).length < 2;
  problems.report(place, {
    severity: 'warning',
    code: 'NYX_CONFIG_NOTHING_STARTS',
    message: t`no resource will be started because fencing is enabled and no fence device is configured`,
    remedy: isAlone
      ? t`Write \`fencing: unfenced\`. That is safe in a single-node cluster.`
      : t`List devices under \`fencing\`, or add a witness. To fail over without fencing, at the risk of split brain, write \`fencing: unfenced\`.`,
  });
}

/**
 * Validates watchdog self-fencing. It is unsafe in two-node mode: in a network partition each node keeps quorum alone,
 * so neither watchdog would fire.
 */
function checkSelfFencing({ document, places, problems }: CheckContext): void {
  const twoNode = document.quorum?.['two-node'] ?? isTwoEqualNodes(document.nodes ?? {});
  if (!twoNode) return;
  problems.report(places.value(['watchdog', 'self-fencing']), {
    code: 'NYX_CONFIG_SELF_FENCING',
    message: t`self-fencing does not work with \`two-node\`: both nodes keep quorum in a network partition, so neither watchdog resets its node`,
    allowed: t`\`self-fencing: true\` with majority quorum (three or more nodes)`,
    remedy: t`Remove \`watchdog\`, and add a witness with \`nyxctl witness add URL\`. Or configure fence devices.`,
  });
}

function checkTargets({ document, places, problems }: CheckContext, id: string, names: readonly string[]): void {
  const device = document.fencing === 'unfenced' ? undefined : document.fencing?.[id];
  const path: Path = ['fencing', id, 'targets'];
  if (device?.targets?.length === 0 || !places.has(path)) {
    problems.report(places.key(path), {
      code: 'NYX_CONFIG_FENCE_DEVICE_WITHOUT_TARGETS',
      message: t`the fence device ${quoted(id)} has no targets`,
      allowed: t`targets: a list of nodes (${listedNames(names)})`,
      remedy: t`List the nodes under \`targets\`.`,
    });
  }
  const seen = new Set<string>();
  for (const [index, target] of readItems(device?.targets)) {
    const problem = nodeProblem(pathName([...path, index]), target, names);
    if (problem) problems.report(places.value([...path, index]), problem);
    else if (seen.has(target)) {
      problems.report(places.value([...path, index]), {
        code: 'NYX_CONFIG_DUPLICATE_ID',
        message: t`the fence device ${quoted(id)} lists the target ${quoted(target)} twice`,
        remedy: t`Remove one of the two.`,
      });
    }
    seen.add(target);
  }
}

function checkPlugs({ document, places, problems }: CheckContext, id: string): void {
  const device = document.fencing === 'unfenced' ? undefined : document.fencing?.[id];
  const targets = readItems(device?.targets).map(([, target]) => target);
  for (const target of Object.keys(device?.plugs ?? {})) {
    if (targets.includes(target)) continue;
    const path = ['fencing', id, 'plugs', target];
    problems.report(places.key(path), {
      code: 'NYX_CONFIG_UNKNOWN_REFERENCE',
      message: t`${pathName(['fencing', id, 'plugs'])} names ${quoted(target)}, which is not a target of the device`,
      allowed: listedNames(targets),
      remedy: t`Add ${quoted(target)} to the targets, or remove the plug.`,
    });
  }
}

/** Rejects `reboot` for fabric fencing, because it would restore the node's access right away. */
function checkUnfencing(
  { places, problems }: CheckContext,
  id: string,
  { unfence, action }: { readonly unfence?: boolean | undefined; readonly action?: string | undefined },
): void {
  if (unfence !== true || action !== 'reboot') return;
  problems.report(places.value(['fencing', id, 'action']), {
    code: 'NYX_CONFIG_WRONG_VALUE',
    message: t`the fence device ${quoted(id)} has \`unfence\`, so \`reboot\` would restore a node's access right after fencing it`,
    allowed: '`off`',
    remedy: t`Remove \`action\`.`,
  });
}

/** Each device listed under `with` must exist and cover all targets of the device that lists it. */
function checkCompanions({ document, places, problems }: CheckContext, id: string): void {
  const devices = document.fencing === 'unfenced' ? {} : (document.fencing ?? {});
  const targets = readItems(devices[id]?.targets).map(([, target]) => target);
  for (const [index, other] of readItems(devices[id]?.with)) {
    const path = ['fencing', id, 'with', index];
    const known = Object.keys(devices).filter((each) => each !== id);
    const lacking = targets.filter((target) => !readItems(devices[other]?.targets).some(([, each]) => each === target));
    if (known.includes(other) && lacking.length === 0) continue;
    const near = nearestWord(other, known);
    problems.report(places.value(path), {
      code: 'NYX_CONFIG_UNKNOWN_REFERENCE',
      message: known.includes(other)
        ? t`${pathName(path)} refers to ${quoted(other)}, which does not target ${listedNames(lacking)}`
        : t`${pathName(path)} refers to ${quoted(other)}, but no other fence device has that ID`,
      allowed: t`other devices with the same targets`,
      remedy: known.includes(other)
        ? t`Add ${listedNames(lacking)} to the targets of ${quoted(other)}.`
        : near === null
          ? t`Correct the name, or add the device.`
          : t`Did you mean ${quoted(near)}?`,
    });
  }
}

/** Returns an error if `name` is not a configured node, otherwise null. `place` names the value in the message. */
export function nodeProblem(place: string, name: string, names: readonly string[]) {
  if (names.includes(name) || names.length === 0) return null;
  const near = nearestWord(name, names);
  return {
    code: 'NYX_CONFIG_UNKNOWN_REFERENCE',
    message: t`${place} refers to the unknown node ${quoted(name)}`,
    allowed: listedNames(names),
    remedy: near === null ? t`Correct the name, or add the node under \`nodes\`.` : t`Did you mean ${quoted(near)}?`,
  } as const;
}
