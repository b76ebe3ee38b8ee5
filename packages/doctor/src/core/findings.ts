/**
 * Turns the facts of all hosts into findings and a list of passed checks.
 *
 * This is a pure function. The code that collects the facts is in `io/`.
 */

import type { Examination, FailoverTestResult } from '@nyx/contract';
import { describeDuration, listed, t } from '@nyx/foundation';
import { isFalselyOff } from './device-report.ts';
import { FAILOVER_READINESS } from './failover-readiness.ts';
import { type Examined, type FindingKind, pairs } from './finding-kind.ts';
import { NAMES_AND_CLOCKS } from './names-and-clocks.ts';
import { NETWORKS } from './networks.ts';
import { configurationFindings, SERVICES } from './services.ts';
import { passedStandbyChecks, STANDBY } from './standby-checks.ts';
import { outageCosts, WITNESS_FINDINGS } from './witness.ts';

/**
 * All kinds of findings, by name. Scripts rely on these names. Configuration problems are reported in addition, under
 * their error codes.
 */
export const FINDING_KINDS: Readonly<Record<string, FindingKind>> = {
  ...SERVICES,
  ...STANDBY,
  ...NETWORKS,
  ...FAILOVER_READINESS,
  ...WITNESS_FINDINGS,
  ...NAMES_AND_CLOCKS,
};

/** The remedies of these findings would disturb Pacemaker, or are refused while Nyx only observes. */
const AFTER_HANDOVER: readonly string[] = [
  'drbd-calls-pacemaker',
  'drbd-can-lose-writes',
  'watchdog-unused',
  'failover-untested',
  'fencing-unmeasured',
  'NYX_CONFIG_STARTED_AT_BOOT',
];

const SEVERITIES = ['fault', 'warning', 'hint'] as const;

export function judge(examined: Examined): Pick<Examination, 'findings' | 'passed'> {
  const findings = [
    ...Object.entries(FINDING_KINDS).flatMap(([kind, { severity, look }]) =>
      look(examined).map((found) => ({ kind, severity, ...found, commands: found.commands ?? [] })),
    ),
    ...configurationFindings(examined),
  ].filter(({ kind }) => !(examined.configuration?.observing && AFTER_HANDOVER.includes(kind)));
  const rank = ({ severity }: (typeof findings)[number]): number => SEVERITIES.indexOf(severity);
  return { findings: findings.toSorted((one, other) => rank(one) - rank(other)), passed: [...passedChecks(examined)] };
}

function passedChecks(examined: Examined): readonly string[] {
  const { hosts, lastFailoverTest } = examined;
  const links = pairs(hosts).flatMap(([one, other]) => {
    const up = (one.facts.ring?.links ?? []).filter(({ peer, isUp }) => peer === other.node && isUp);
    const numbers = listed(up.map(({ link }) => String(link)));
    return up.length === 0
      ? []
      : [
          up.length === 1
            ? t`${one.node} and ${other.node} are connected on link ${numbers}`
            : t`${one.node} and ${other.node} are connected on links ${numbers}`,
        ];
  });
  const multicast = hosts.flatMap(({ node, facts }) => {
    const up = facts.ring?.links.filter(({ isUp }) => isUp) ?? [];
    const isInUse = up.length > 0 && up.every((link) => link.multicast?.state === 'active');
    return isInUse ? [t`${node} sends by multicast on every link that is up`] : [];
  });
  const devices = hosts.flatMap(({ node, facts }) =>
    facts.devices
      .filter((answer) => answer.failure === '' && !isFalselyOff(answer, hosts))
      .map(({ device, target, durationMs, lacksStatus }) =>
        lacksStatus
          ? t`${node} checked ${device} for ${target} in ${describeDuration(durationMs)}; its agent reports no power status`
          : t`${node} queried the power status of ${target} through ${device} in ${describeDuration(durationMs)}`,
      ),
  );
  return [
    ...links,
    ...multicast,
    ...devices,
    ...passedStandbyChecks(examined),
    ...hosts.flatMap(({ node, facts }) =>
      facts.witness?.error === null ? [t`${node} verified that the witness does compare-and-swap`] : [],
    ),
    ...outageCosts(examined, 'stop').map(({ message }) => message),
    ...(lastFailoverTest && !lastFailoverTest.failure
      ? [describeFailoverTest(lastFailoverTest, examined.configuration?.witness !== undefined)]
      : []),
  ];
}

function describeFailoverTest({ node, at, downtimeMs }: FailoverTestResult, hasWitness: boolean): string {
  const day = at.slice(0, 10);
  const passed = hasWitness
    ? t`the last failover test passed on ${day}: ${node} was fenced`
    : t`the last failover test passed on ${day}: ${node} was powered off`;
  return downtimeMs === null ? passed : t`${passed}, and the downtime was ${describeDuration(downtimeMs)}`;
}
