/**
 * Converts membership, quorum and watchdog settings, which come from `corosync.conf` and from Pacemaker's cluster options together.
 * A setting blocks the import when the cluster would lose protection without it.
 */

import type { ClusterConfiguration } from '@nyx/config';
import { WATCHDOG_DEVICE, WATCHDOG_TIMEOUT_MS } from '@nyx/config';
import { formatDuration } from '@nyx/foundation';
import { type Cib, type ClusterModel, parseIntervalMs, readFlag } from '@nyx/scheduler';
import { convertTransport } from './convert-transport.ts';
import { type CorosyncConf, type CorosyncNode, valueAt } from './corosync-conf.ts';
import { blocking, changed, type Decisions, type Judgement } from './findings.ts';

export interface CorosyncConversion {
  /** The parsed corosync.conf. Empty if the file was not supplied. */
  readonly corosync: CorosyncConf;
  readonly members: ClusterModel['nodes'];
  readonly options: Cib['options'];
  readonly writtenOptions: Cib['writtenOptions'];
  /** Whether Nyx starts while Corosync and Pacemaker still run. */
  readonly beside: boolean;
  readonly decisions: Decisions;
}

export type MembershipSettings = Pick<
  ClusterConfiguration,
  'linkPolicy' | 'multicast' | 'timing' | 'quorum' | 'watchdog'
> & {
  readonly fencingGracePeriodMs: number | null;
};

/** Defaults from corosync.conf(5). */
const TOKEN_MS = 3000;
const TOKEN_COEFFICIENT_MS = 650;
const CONSENSUS_PER_TOKEN = 1.2;

/** The token timeout of Nyx's default profile. The import never goes below it. */
const TOKEN_MIN_MS = 1000;
const GRACE_PERIOD_MAX_MS = 600_000;
const WATCHDOG_MAX_MS = 255_000;
/**
 * The watchdog timeout must be at least this multiple of the suspicion and consensus timeouts together. See
 * docs/internals/membership/watchdog.md.
 */
const WATCHDOG_PER_RECOVERY = 1.5;

const TIMING_PATHS = ['totem.token', 'totem.token_coefficient', 'totem.consensus'];

/** Returns the `corosync.conf` node list entry for a CIB node. */
export const listedNode = ({ nodes }: CorosyncConf, node: ClusterModel['nodes'][number]): CorosyncNode | undefined =>
  nodes.find(({ name }) => name === node.name) ?? nodes.find(({ id }) => String(id) === node.id);

/**
 * Converts the settings, and records its verdicts in `decisions` under `corosync PATH`, `corosync line N` and
 * `option NAME`.
 */
export function convertCorosync(conversion: CorosyncConversion): MembershipSettings {
  const { corosync } = conversion;
  const mode = valueAt(corosync, 'totem.link_mode') ?? valueAt(corosync, 'totem.rrp_mode');
  const timing = convertTiming(conversion);
  return {
    linkPolicy: mode === 'active' ? 'active' : mode === 'rr' ? 'round-robin' : 'passive',
    multicast: convertTransport(conversion),
    ...timing,
    quorum: convertQuorum(conversion),
    watchdog: convertWatchdog(conversion, timing.timing),
  };
}

/**
 * Converts Corosync's timeouts to Nyx's timing and fencing grace period, so that the cluster tolerates equally long
 * network outages. That includes Corosync's defaults: the site's network has only been proven with those.
 *
 * Corosync keeps an unreachable node in the membership for the token timeout, and Pacemaker fences it after the
 * consensus timeout has also passed. Raising only `fencing-grace-period` would not be equivalent: a node would lose
 * quorum sooner, stop its resources and stop feeding its watchdog.
 */
function convertTiming({
  corosync,
  options,
  decisions,
}: CorosyncConversion): Pick<MembershipSettings, 'timing' | 'fencingGracePeriodMs'> {
  const [token, coefficient, consensus] = TIMING_PATHS.map((path) => {
    const value = valueAt(corosync, path) ?? '';
    return /^\d+$/.test(value) ? Number(value) : undefined;
  });
  const unchanged = { timing: { profile: 'default', values: {} }, fencingGracePeriodMs: null } as const;
  if (corosync.entries.length === 0) return unchanged;
  const growthMs = Math.max(0, corosync.nodes.length - 2) * (coefficient ?? TOKEN_COEFFICIENT_MS);
  const tokenMs = Math.max(TOKEN_MIN_MS, (token ?? TOKEN_MS) + growthMs);
  const consensusMs = Math.max(consensus ?? 0, Math.ceil(CONSENSUS_PER_TOKEN * tokenMs));
  const gracePeriodMs = tokenMs + consensusMs;
  const fits = gracePeriodMs <= GRACE_PERIOD_MAX_MS;
  const reaction = options.fencingEnabled ? 'fences it' : 'takes over from it without fencing';
  const judgement = fits
    ? changed(
        `as with Corosync's timeouts, Nyx suspects an unreachable node after ${formatDuration(tokenMs)} (\`timing\`) and ${reaction} after ${formatDuration(gracePeriodMs)} (\`fencing-grace-period\`)`,
      )
    : blocking(
        `token and consensus together exceed Nyx's limit of ${formatDuration(GRACE_PERIOD_MAX_MS)}. Lower these timeouts`,
      );
  for (const path of TIMING_PATHS) decisions.set(`corosync ${path}`, judgement);
  if ((token ?? coefficient ?? consensus) === undefined) decisions.set('corosync totem', judgement);
  if (!fits) return unchanged;
  const values = { suspicionTimeoutMs: tokenMs, tokenTimeoutMs: tokenMs, consensusTimeoutMs: consensusMs };
  return { timing: { profile: 'default', values }, fencingGracePeriodMs: gracePeriodMs };
}

function convertQuorum({ corosync, members, options, decisions }: CorosyncConversion): MembershipSettings['quorum'] {
  const listed = members.map((member) => listedNode(corosync, member));
  for (const { line } of corosync.nodes.filter((node) => !listed.includes(node))) {
    const reason =
      'the node votes in Corosync but is missing from the CIB. Give the entry the `name` that the CIB uses, start the node once, or remove it from the node list';
    decisions.set(`corosync line ${line}`, blocking(reason));
  }
  const votes = listed.reduce((sum, node) => sum + (node?.votes ?? 1), 0);
  if (Number(valueAt(corosync, 'quorum.expected_votes') ?? votes) !== votes) {
    const reason = `Nyx always uses the sum of the nodes' votes (${votes}) as the expected votes. Remove expected_votes, or correct the node list`;
    decisions.set('corosync quorum.expected_votes', blocking(reason));
  }
  if (Number(valueAt(corosync, 'quorum.votes') ?? 1) !== 1) {
    const reason = 'quorum.votes sets the votes of the local node only. Set quorum_votes in the node list instead';
    decisions.set('corosync quorum.votes', blocking(reason));
  }
  const wantsTwoNode = valueAt(corosync, 'quorum.two_node') === '1';
  const twoNode = wantsTwoNode && members.length === 2;
  if (wantsTwoNode && !twoNode) {
    decisions.set(
      'corosync quorum.two_node',
      changed('two_node is left out, because it applies only to clusters of exactly two nodes'),
    );
  }
  const hasDevice = corosync.entries.some(({ path }) => path.startsWith('quorum.device'));
  if (members.length === 2 && !twoNode && !hasDevice && listed.every((node) => (node?.votes ?? 1) === 1)) {
    const reason =
      'two_node is not set, so the loss of either node stops the cluster: the other node loses quorum and takes over nothing. Set two_node: 1 with a working fence device for each node, or add a third node';
    const hasSection = corosync.entries.some(({ path }) => path === 'quorum');
    decisions.set(hasSection ? 'corosync quorum' : 'corosync nodelist', changed(reason));
  }
  if (options.noQuorumPolicy === 'ignore' && !twoNode && members.length > 1 && corosync.entries.length > 0) {
    const reason =
      'with no-quorum-policy=ignore, Pacemaker takes over resources without quorum, which Nyx never does. With two nodes, set two_node: 1 in corosync.conf; otherwise choose another policy';
    decisions.set('option no-quorum-policy', blocking(reason));
  }
  const waitForAll = valueAt(corosync, 'quorum.wait_for_all');
  return { twoNode, waitForAll: waitForAll === undefined ? wantsTwoNode : waitForAll === '1' };
}

const WATCHDOG_TIMEOUT_OPTIONS = ['stonith-watchdog-timeout', 'fencing-watchdog-timeout'];

/** Configures Nyx to feed the watchdog that sbd or Corosync fed before. */
function convertWatchdog(
  conversion: CorosyncConversion,
  { values: { suspicionTimeoutMs = 0, consensusTimeoutMs = 0 } }: MembershipSettings['timing'],
): MembershipSettings['watchdog'] {
  const { corosync, options, writtenOptions, decisions } = conversion;
  // A negative value also enables watchdog fencing, with the timeout taken from sbd.
  const timeout = writtenOptions['fencing-watchdog-timeout'] ?? '';
  const selfFencing = options.fencingEnabled && /[1-9]/.test(timeout);
  const device = valueAt(corosync, 'resources.watchdog_device') ?? 'off';
  const sources = [
    ...(selfFencing ? WATCHDOG_TIMEOUT_OPTIONS.map((name) => `option ${name}`) : []),
    ...(readFlag(writtenOptions['have-watchdog']) ? ['option have-watchdog'] : []),
    ...(device === 'off' ? [] : ['corosync resources.watchdog_device']),
  ];
  if (sources.length === 0) return null;
  // By convention, Pacemaker's `stonith-watchdog-timeout` is twice the timeout of the watchdog device.
  const neededMs = Math.max(
    WATCHDOG_TIMEOUT_MS,
    Math.min(WATCHDOG_MAX_MS, (parseIntervalMs(timeout) ?? 0) / 2),
    WATCHDOG_PER_RECOVERY * (suspicionTimeoutMs + consensusTimeoutMs),
  );
  const timeoutMs = Math.ceil(neededMs / 1000) * 1000;
  const judgement = judgeWatchdog(conversion, selfFencing, timeoutMs, suspicionTimeoutMs);
  for (const source of sources) decisions.set(source, judgement);
  if (judgement.verdict === 'blocking') return null;
  return { device: device === 'off' ? WATCHDOG_DEVICE : device, timeoutMs, selfFencing };
}

/** Returns the wait in seconds before a lost node counts as fenced. See docs/internals/membership/watchdog.md. */
const selfFencingWaitSeconds = (timeoutMs: number, suspicionTimeoutMs: number): number =>
  Math.round((2 * suspicionTimeoutMs + 6 * timeoutMs + Math.max(1000, timeoutMs / 10)) / 1000);

/** The import cannot write the `witness` section itself, because the server and its token do not exist yet. */
function witnessProposal(corosync: CorosyncConf): string {
  const host = valueAt(corosync, 'quorum.device.net.host') ?? 'HOST';
  const url = `https://${host.includes(':') ? `[${host}]` : host}:2225`;
  return (
    `a witness replaces the quorum device and diskless SBD. Install the package nyx-witness on ${host}, and run \`systemctl enable --now nyx-witness\` and \`nyx-witness token NAME\` there. ` +
    'Store the token in /etc/nyx/secrets/witness on both nodes. In the imported configuration, remove `quorum` and `timing`, and add ' +
    `\`witness: { backend: nyx, url: "${url}", fingerprint: FINGERPRINT, credentials: { secret: witness } }\` and \`watchdog: { self-fencing: true }\`. Stop sbd and Corosync before Nyx starts`
  );
}

function judgeWatchdog(
  { corosync, members, beside }: CorosyncConversion,
  selfFencing: boolean,
  timeoutMs: number,
  suspicionTimeoutMs: number,
): Judgement {
  const hasDevice = corosync.entries.some(({ path }) => path.startsWith('quorum.device'));
  if (selfFencing && members.length === 2 && hasDevice) return blocking(witnessProposal(corosync));
  if (selfFencing && members.length < 3) {
    return blocking(
      'watchdog fencing (diskless SBD) needs three or more nodes in Nyx. Add a node, or replace it with a witness or a fence device for each node',
    );
  }
  if (timeoutMs > WATCHDOG_MAX_MS) {
    return blocking(
      `Corosync's token timeout would require a watchdog timeout above Nyx's limit of ${formatDuration(WATCHDOG_MAX_MS)}. Lower the token timeout`,
    );
  }
  if (beside) {
    return blocking(
      'sbd or Corosync holds the watchdog, so Nyx cannot take over while they run. Import with --out DIRECTORY, and stop them before Nyx starts',
    );
  }
  const feeding = `Nyx feeds the watchdog itself (\`watchdog\`), with a timeout of ${timeoutMs / 1000}s. Stop and disable sbd and Corosync before Nyx starts`;
  if (!selfFencing) return changed(feeding);
  return changed(
    `${feeding}. Failover by self-fencing takes more than six times the timeout, about ${selfFencingWaitSeconds(timeoutMs, suspicionTimeoutMs)}s. For a faster failover, add a fence device, or shorten \`timing\` and \`watchdog.timeout\` together`,
  );
}
