/** Brings an observer's configuration and secrets up to date with the running Pacemaker. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type ClusterConfiguration, SECRETS_DIRECTORY, secretsNamed } from '@nyx/config';
import { readHostsFile, resolveHostNames } from '@nyx/doctor/this-host';
import { listedInFull } from '@nyx/foundation';
import { asManaging, hostNamesToImport, importCluster, importObstacles, withNewImport } from '@nyx/import';
import { MIB, readInputFile } from '../arguments/input-file.ts';
import { readHostFindings } from '../pacemaker/host-findings.ts';
import { COROSYNC_CONF, readRunningCib } from '../pacemaker/host-pacemaker.ts';
import { readTimeZone } from '../pacemaker/pacemaker-time-zone.ts';
import { differenceLines } from '../screens/document-difference.ts';
import { riskLines } from '../screens/import-lines.ts';
import { currentConfiguration, type Handover, ORIGIN, promptOf, refuseFor } from './handover.ts';
import { checkVolumes } from './remaining-handlers.ts';

export async function importRunning({ options }: Handover, current: ClusterConfiguration, carriesDrbdBans: boolean) {
  const source = { cib: await readRunningCib(), corosync: readInputFile(COROSYNC_CONF, MIB) };
  return importCluster({
    ...source,
    addresses: await resolveHostNames(hostNamesToImport(source)),
    hosts: await readHostsFile(),
    host: await readHostFindings(),
    timeZone: await readTimeZone(current.timeZone ?? null, true),
    acceptsDataLoss: options.has('accept-data-loss') || Boolean(current.defaults.acceptsDataLoss),
    carriesDrbdBans,
    beside: true,
    nowMs: Date.now(),
  });
}

async function changesInPacemaker(handover: Handover, carriesDrbdBans: boolean) {
  const current = await currentConfiguration(handover);
  const imported = await importRunning(handover, current.configuration, carriesDrbdBans);
  refuseFor(importObstacles(imported));
  const merged = withNewImport(current.document, imported.document);
  const secrets = new Map<string, string>();
  for (const name of secretsNamed(merged.document)) {
    const value = imported.secrets.get(name);
    const stored = await readFile(join(SECRETS_DIRECTORY, name), 'utf8').catch(() => null);
    if (value !== undefined && value.trimEnd() !== stored?.trimEnd()) secrets.set(name, value);
  }
  // The operator may have added a fence device to Nyx alone. With fencing, the handover offers DRBD's policy itself.
  const risks = imported.risks.filter(
    ({ kind }) => (kind !== 'unfenced' && kind !== 'drbd-policy') || !current.configuration.fencing.enabled,
  );
  return { ...merged, current, secrets, risks };
}

/** Shows and applies the changes, unless a DRBD volume blocks the handover. That affects no resource, because Nyx still only observes. */
export async function importAgain(handover: Handover, carriesDrbdBans: boolean): Promise<void> {
  const {
    context: { terminal },
    api,
    options,
    timeoutMs,
  } = handover;
  const { current, document, changed, conflicts, secrets, risks } = await changesInPacemaker(handover, carriesDrbdBans);
  await checkVolumes(handover, document);
  const isChanged = changed.length + secrets.size > 0;
  const lines = [
    `Pacemaker's configuration has ${isChanged ? 'changed since the import:' : 'not changed since the import.'}`,
    ...differenceLines(asManaging(current.document), asManaging(document), terminal.styles),
    ...[...secrets.keys()].map((name) => `The secret ${name} has a new value.`),
    ...riskLines(risks, terminal.styles),
    '',
  ];
  for (const line of lines) terminal.print(line);
  if (conflicts.length > 0 && !options.has('yes')) {
    const conflict = `These sections were also edited in Nyx: ${listedInFull(conflicts)}`;
    if (!(await promptOf(handover)?.(`${conflict}. Replace them with Pacemaker's?`)))
      refuseFor([conflict, "To replace them with Pacemaker's, add --yes"]);
  }
  for (const [name, value] of secrets) await api.setSecret(name, value);
  if (changed.length === 0) return;
  await api.configure({ document, origin: ORIGIN, base: current.version }, { timeoutMs });
  terminal.print('Nyx now observes with these changes. They affect no resource.');
}

/** The confirmation may have taken a long time. */
export async function refuseLaterChanges(handover: Handover): Promise<void> {
  const { changed, secrets } = await changesInPacemaker(handover, true);
  if (changed.length + secrets.size > 0) refuseFor(["Pacemaker's configuration has changed during the handover"]);
}
