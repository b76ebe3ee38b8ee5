/**
 * Explains why a resource is deliberately stopped or unmanaged, either by an operator's command or by the
 * configuration. Each cause includes the command that reverts it.
 */
import { listed, t } from '@nyx/foundation';
import type { OverrideModel } from '../../model/cluster-model.ts';
import { stripInstance } from '../../model/names.ts';
import type { Remedy } from '../reasons.ts';
import { writtenMomentWords } from '../words.ts';
import { type Cause, plainCause, remedy } from './cause.ts';
import { type PlanIndex, type Setting, settingWords } from './plan-index.ts';

/** Describes who set an override, for example `by root at 2026-01-01 12:00 UTC ("upgrade")`. */
const describeRequester = ({ by, at, reason }: OverrideModel): string =>
  t`by ${by} at ${writtenMomentWords(at)}${reason === '' ? '' : ` ("${reason}")`}`;

/** Returns the override of the given kind on the resource or on one of its parents. */
function overrideOf(lookup: PlanIndex, kind: OverrideModel['kind'], resource: string): OverrideModel | undefined {
  return lookup.model.overrides?.find(
    (override) => override.kind === kind && override.resource !== null && lookup.refersTo(override.resource, resource),
  );
}

/**
 * Returns the remedy for a configured setting: a command that unsets it, and a `what-if` assumption that changes it to
 * `value`.
 */
export function otherSetting({ name, owner }: Setting, value: string): Remedy {
  const command = owner === null ? `defaults unset ${name}` : `resource unset ${owner} ${name}`;
  return remedy({ command, assumption: owner === null ? null : `set ${owner} ${name}=${value}` });
}

/** Explains why the resource is deliberately stopped: a stop command, a restart in progress, or its `target-role`. */
export function stoppedOnPurpose(lookup: PlanIndex, resource: string): Cause {
  const override = overrideOf(lookup, 'stop', resource);
  if (override) {
    return plainCause(t`${override.resource ?? resource} was stopped ${describeRequester(override)}`, {
      remedy: remedy({
        command: `start ${override.resource}`,
        assumption: `set ${override.resource} target-role=Started`,
      }),
      isEverywhere: true,
    });
  }
  const retired = lookup.model.retired?.find((id) => lookup.refersTo(id, resource));
  if (retired !== undefined) {
    return plainCause(t`${retired} was removed from the configuration or replaced`, {
      remedy: remedy({ command: 'status' }),
      isEverywhere: true,
    });
  }
  const restarted = lookup.model.restarting?.find((id) => lookup.refersTo(id, resource));
  if (restarted !== undefined) {
    return plainCause(t`${restarted} is being restarted and will start again after it has stopped`, {
      remedy: remedy({ command: 'status' }),
      isEverywhere: true,
    });
  }
  const setting = lookup.setting(resource, 'targetRole');
  return lookup.settings(resource).targetRole !== 'Started'
    ? plainCause(settingWords(setting), { remedy: otherSetting(setting, 'Started'), isEverywhere: true })
    : plainCause(t`${stripInstance(resource)} is set to be stopped`, { isEverywhere: true });
}

/**
 * Returns the overrides and settings on the resource or its parents that make it unmanaged. Empty if there are none.
 */
export function unmanaged(lookup: PlanIndex, resource: string): readonly Cause[] {
  const override = overrideOf(lookup, 'maintenance', resource);
  const asked = override && [
    plainCause(t`${override.resource ?? resource} was put in maintenance mode ${describeRequester(override)}`, {
      remedy: remedy({
        command: `maintenance off ${override.resource}`,
        assumption: `set ${override.resource} maintenance=false`,
      }),
    }),
  ];
  const written = (name: 'maintenance' | 'isManaged', isIdle: boolean): readonly Cause[] => {
    if (lookup.settings(resource)[name] !== isIdle) return [];
    const setting = lookup.setting(resource, name);
    return [plainCause(settingWords(setting), { remedy: otherSetting(setting, String(!isIdle)) })];
  };
  return [...(asked ?? written('maintenance', true)), ...written('isManaged', false)];
}

/** Returns the cause "the cluster is in maintenance mode". */
export function clusterMaintenance({ model }: PlanIndex): Cause {
  const assumption = 'set cluster maintenance=false';
  const override = model.overrides?.find(
    ({ kind, node, resource }) => kind === 'maintenance' && (node ?? resource) === null,
  );
  if (override) {
    return plainCause(t`the cluster was put in maintenance mode ${describeRequester(override)}`, {
      remedy: remedy({ command: 'maintenance off', assumption }),
    });
  }
  return plainCause(t`the configuration puts the cluster in maintenance mode (maintenance is true)`, {
    remedy: remedy({
      instructions: t`remove the maintenance setting from the configuration`,
      command: 'config edit',
      assumption,
    }),
  });
}

/** Returns a function that describes nodes in maintenance mode like this one, and the remedy that ends the mode. */
export function nodeMaintenance({ model }: Pick<PlanIndex, 'model'>, node: string) {
  const assumption = `node ${node} managed`;
  const override = model.overrides?.find((each) => each.kind === 'maintenance' && each.node === node);
  if (override) {
    return {
      say: (nodes: readonly string[]) =>
        nodes.length > 1
          ? t`${listed(nodes)} were put in maintenance mode ${describeRequester(override)}`
          : t`${listed(nodes)} was put in maintenance mode ${describeRequester(override)}`,
      remedy: remedy({ command: `maintenance off ${node}`, assumption }),
    };
  }
  const say = (nodes: readonly string[]) =>
    nodes.length > 1 ? t`${listed(nodes)} are in maintenance mode` : t`${listed(nodes)} is in maintenance mode`;
  return { say, remedy: remedy({ command: `node unset ${node} maintenance`, assumption }) };
}

/**
 * Returns the cause "only the node with up-to-date data may be promoted", or `null` if no such restriction is recorded.
 * `away` gives the reasons why that node is unavailable.
 */
export function upToDateDataCause(lookup: PlanIndex, resource: string, away: readonly Cause[]): Cause | null {
  const override = overrideOf(lookup, 'promotion', resource);
  if (!override?.node || !override.resource) return null;
  const { node, at } = override;
  const lost = t`bring ${node} back online`;
  return plainCause(
    t`only ${node} has had up-to-date data for ${override.resource} since ${writtenMomentWords(at)}; the other nodes are outdated`,
    { behind: away, remedy: remedy({ instructions: away.length === 0 ? null : lost, command: 'status' }) },
  );
}
