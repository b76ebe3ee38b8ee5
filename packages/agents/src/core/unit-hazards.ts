/**
 * Finds the settings of a systemd unit that defeat cluster management: its state does not follow the service, the host
 * can start it without the cluster, or the cluster cannot stop it properly.
 *
 * The properties are documented in org.freedesktop.systemd1(5).
 */
import { shellWord, t } from '@nyx/foundation';
import { orderedAfterCluster, partsOf, stoppingWith, type UnitLookup } from './unit-graph.ts';
import { propertyItems, type UnitState } from './unit-state.ts';

export interface UnitHazard {
  readonly code:
    | 'NYX_CONFIG_UNIT_STATE_MEANINGLESS'
    | 'NYX_CONFIG_STARTED_OUTSIDE_CLUSTER'
    | 'NYX_CONFIG_UNIT_STOP_UNSAFE'
    | 'NYX_CONFIG_PROBE_NEEDS_DAEMON';
  readonly message: string;
  readonly remedy: string;
  /** A shell command that removes the hazard on this host. */
  readonly command?: string;
  /** The names of another unit that causes the hazard. There is no hazard if the cluster manages that unit too. */
  readonly unlessManaged?: readonly string[];
}

/** Looks up a property of one unit. */
type Unit = (property: string) => string;

export interface UnitFacts {
  readonly unit: Unit;
  /** The units that {@link startersOf} names. */
  readonly starters: readonly Unit[];
  /** The D-Bus service files that name the unit. */
  readonly busFiles: readonly string[];
  /** The drop-in files that systemd reads after Nyx's own and that enable `Restart=`. */
  readonly restartFiles: readonly string[];
}

const STARTED_BY = ['TriggeredBy', 'WantedBy', 'RequiredBy', 'BoundBy', 'UpheldBy'];

export const HAZARD_PROPERTIES = [
  'Id',
  'Names',
  'LoadState',
  'ActiveState',
  'UnitFileState',
  'DropInPaths',
  'SourcePath',
  'Type',
  'RemainAfterExit',
  'ExecStart',
  'ConsistsOf',
  ...STARTED_BY,
].join(',');

/** Returns the loaded units that start `unit` when they start or trigger. */
export const startersOf = (unit: Unit): readonly string[] =>
  [...new Set(STARTED_BY.flatMap((property) => propertyItems(unit, property)))].toSorted();

const isEnabled = (unit: Unit): boolean => unit('UnitFileState').startsWith('enabled');

/** Returns the reasons why the unit's state may say nothing about its service. */
export function stateHazards(unit: Unit): readonly UnitHazard[] {
  const [code, name] = ['NYX_CONFIG_UNIT_STATE_MEANINGLESS', unit('Id')] as const;
  const ownUnit = t`Use an OCF agent, or a unit that runs the daemon as its main process.`;
  if (unit('RemainAfterExit') !== 'yes') {
    if (unit('Type') !== 'oneshot') return [];
    const message = t`${name} has Type=oneshot and becomes inactive when its command ends, so every start counts as failed`;
    return [{ code, message, remedy: t`${ownUnit} If there is no daemon, set RemainAfterExit=yes.` }];
  }
  const parts = propertyItems(unit, 'ConsistsOf').toSorted();
  if (/^\{ path=(?:\/usr)?\/bin\/true [^}]*\}$/.test(unit('ExecStart'))) {
    const instead = parts.length > 0 ? parts : [name.replace(/\.service$/, '@INSTANCE')];
    const message = t`${name} only groups other units and stays active when they fail, so Nyx cannot detect a failure of the service`;
    const remedy = t`Manage the unit that runs the daemon instead: ${instead.map((part) => `systemd:${part}`).join(', ')}.`;
    return [{ code, message, remedy }];
  }
  const script = unit('SourcePath');
  if (script.includes('/init.d/')) {
    const message = t`${name} is generated from ${script} and has no main process, so Nyx cannot detect a failure of the service`;
    const remedy = t`Use the agent lsb:${script.split('/').at(-1) ?? script}, which runs the script's own status check and watches its processes.`;
    return [{ code, message, remedy }];
  }
  const message = t`${name} has RemainAfterExit=yes and stays active after its processes exit, so Nyx cannot detect a failure of the service`;
  return [
    {
      code,
      message,
      remedy: t`${ownUnit} If there is no daemon, set \`operations: { monitor: [] }\` on the resource.`,
    },
  ];
}

const outsideStart = (message: string, command: string): UnitHazard => ({
  code: 'NYX_CONFIG_STARTED_OUTSIDE_CLUSTER',
  message,
  remedy: t`Run \`${command}\` on every node.`,
  command,
});

/** True if only `unit` starts `part`, and also stops it, as nfs-server.service does with nfs-mountd.service. */
const isPartOf = (unit: Unit, part: Unit): boolean =>
  startersOf(part).join() === unit('Id') &&
  ['BoundBy', 'RequiredBy'].some((property) => propertyItems(unit, property).includes(part('Id')));

function starterHazard(unit: Unit, starter: Unit): UnitHazard | null {
  const [name, other] = [unit('Id'), starter('Id')];
  if (!isEnabled(starter) && starter('ActiveState') !== 'active') return null;
  if (!isEnabled(starter) && isPartOf(unit, starter)) return null;
  const message = t`${other} can start ${name} on this host, even if the cluster is running it on another node`;
  if (propertyItems(unit, 'TriggeredBy').includes(other)) {
    // Stopping a socket also stops a service that requires it, and masking it keeps that service from starting.
    const isRequired = propertyItems(starter, 'RequiredBy').includes(name);
    const verb = starter('UnitFileState') === 'static' ? 'mask' : 'disable';
    if (!isRequired) return outsideStart(message, `systemctl ${verb} --now ${shellWord(other)}`);
    const remedy = t`Disable ${other} on every node, and add systemd:${other} to the service's group, before the service.`;
    return { code: 'NYX_CONFIG_STARTED_OUTSIDE_CLUSTER', message, remedy };
  }
  // Debian's generator adds this dependency, and `systemctl disable` does not remove it.
  const [, version, cluster] = /^postgresql@([\d.]+)-([\w-]+)\.service$/.exec(name) ?? [];
  if (cluster && other === 'postgresql.service')
    return outsideStart(
      message,
      `echo manual >/etc/postgresql/${version}/${cluster}/start.conf && systemctl daemon-reload`,
    );
  // NYX_CONFIG_STARTED_AT_BOOT reports the dependency that enables a unit or an init script.
  const isByEnabling = unit('UnitFileState') === 'enabled' || unit('SourcePath').includes('/init.d/');
  if (other.endsWith('.target') && isByEnabling) return null;
  const remedy = t`On every node, remove the dependency of ${other} on ${name}. Alternatively, disable ${other} and let the cluster manage it too.`;
  return { code: 'NYX_CONFIG_STARTED_OUTSIDE_CLUSTER', message, remedy };
}

/** Returns the ways in which the host can start the unit without the cluster, other than being enabled at boot. */
export function startHazards({ unit, starters, busFiles, restartFiles }: UnitFacts): readonly UnitHazard[] {
  const name = unit('Id');
  return [
    ...starters.flatMap((starter) => {
      const hazard = starterHazard(unit, starter);
      return hazard ? { ...hazard, unlessManaged: propertyItems(starter, 'Names') } : [];
    }),
    ...busFiles.map((file) =>
      outsideStart(
        t`a D-Bus request can start ${name} on this host through ${file}, even if the cluster is running it on another node`,
        `dpkg-divert --local --rename --add ${shellWord(file)}`,
      ),
    ),
    ...restartFiles.map((file) =>
      outsideStart(
        t`${file} sets Restart= for ${name}, so systemd restarts the service and hides its failures from the cluster`,
        `sed -i '/^\\s*Restart\\s*=/d' ${shellWord(file)} && systemctl daemon-reload`,
      ),
    ),
  ];
}

/** Returns the reasons why the cluster cannot stop the unit completely, or not in order at a reboot. */
export function stopHazards(unit: UnitState, lookup: UnitLookup): readonly UnitHazard[] {
  const code = 'NYX_CONFIG_UNIT_STOP_UNSAFE';
  const whole = [unit, ...partsOf(unit, lookup)];
  const stopped = new Set(stoppingWith(whole, lookup).map(({ id }) => id));
  // Packaged units often start daemons that serve the whole host, so only the site's own units are suspected.
  const abandoned = lookup(unit.neededServices).filter(
    ({ id, isLocalDaemon, stopsWhenUnneeded, fileState }) =>
      isLocalDaemon && !stopsWhenUnneeded && !stopped.has(id) && !/^(enabled|masked)/.test(fileState),
  );
  return [
    ...whole.filter(orderedAfterCluster(lookup)).map(
      ({ id }): UnitHazard => ({
        code,
        message: t`${id} is ordered after nyxd.service, so at a reboot systemd stops it before Nyx can move the service`,
        remedy: t`On every node, remove After=nyxd.service from ${id}, or from the unit that it is ordered after.`,
      }),
    ),
    ...abandoned.map(
      ({ id }): UnitHazard => ({
        code,
        message: t`${unit.id} starts ${id} but does not stop it, so that unit runs on two nodes after a move`,
        remedy: t`On every node, add PartOf=${unit.id} to ${id}. If that unit should run on every node, enable it instead.`,
        unlessManaged: [id],
      }),
    ),
  ];
}

/** Returns a hazard if the host has the daemon that the probe of `agent` needs, and enables none of its `units`. */
export function probeHazards(agent: string, units: readonly UnitState[]): readonly UnitHazard[] {
  const unit = units.find(({ fileState }) => fileState === 'disabled')?.id;
  if (unit === undefined || units.some(({ fileState }) => fileState.startsWith('enabled'))) return [];
  const command = `systemctl enable --now ${unit}`;
  return [
    {
      code: 'NYX_CONFIG_PROBE_NEEDS_DAEMON',
      message: t`the probe of ${agent} needs ${unit}, which this host does not start at boot, so this node can be fenced`,
      remedy: t`Run \`${command}\` on every node.`,
      command,
      unlessManaged: units.map(({ id }) => id),
    },
  ];
}
