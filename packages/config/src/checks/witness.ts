/** Validates the witness: the cluster that it serves, its location, and the time that its watchdog leaves. */
import { formatDuration, t } from '@nyx/foundation';
import { quoted } from '../document/text-forms.ts';
import { toConfiguration } from '../document/to-configuration.ts';
import type { ClusterConfiguration } from '../model/cluster-configuration.ts';
import { placedPrimitives } from '../model/effective-meta.ts';
import { devicesFor } from '../model/fence-devices.ts';
import { writtenRequirement } from '../model/requirements.ts';
import type { WitnessConfiguration, WitnessLocation } from '../model/witness-settings.ts';
import type { DocumentValue } from '../schema/document-schema.ts';
import { locationProblem, shortestWatchdogMs } from '../schema/witness.ts';
import type { CheckContext } from './check-context.ts';

/** Runs only on a document without errors. */
export function checkWitness(context: CheckContext): void {
  if (context.document.witness === undefined || context.problems.hasErrors()) return;
  const configuration = toConfiguration(context.document as DocumentValue);
  const { witness } = configuration;
  if (!witness) return;
  checkCluster(context, configuration);
  checkLocation(context, witness.location);
  checkWatchdog(context, configuration, witness);
  if (!witness.watchdog && !context.problems.hasErrors()) checkProtection(context, configuration);
}

function checkCluster({ places, problems }: CheckContext, { nodes, quorum, fencing }: ClusterConfiguration): void {
  const code = 'NYX_CONFIG_WITNESS';
  if (nodes.length !== 2) {
    problems.report(places.key(['witness']), {
      code,
      message: t`a witness needs exactly two nodes, but the configuration has ${nodes.length}`,
      remedy: t`Add the witness after the second node has joined, and remove it before you add or remove a node.`,
    });
  } else if (!quorum.twoNode) {
    problems.report(places.key(['witness']), {
      code,
      message: t`a witness needs two-node mode, because the node that wins must keep quorum alone`,
      remedy: t`Give each node one vote, and remove \`quorum.two-node: false\`.`,
    });
  }
  if (fencing.enabled) return;
  problems.report(places.value(['fencing']), {
    code,
    message: t`\`fencing: unfenced\` would let the node that wins at the witness start resources that its peer still runs`,
    remedy: t`Remove \`fencing: unfenced\`. For a resource that may briefly run twice, write \`requires: quorum\`.`,
  });
}

function checkLocation({ places, problems }: CheckContext, location: WitnessLocation): void {
  const problem = locationProblem(location);
  if (problem) {
    const { key, message, remedy } = problem;
    problems.report(places.value(['witness', key]), { code: 'NYX_CONFIG_WITNESS', message, remedy });
  } else if (location.backend !== 'etcd' && location.secret === null) {
    problems.report(places.key(['witness']), {
      code: 'NYX_CONFIG_MISSING_KEY',
      message: t`a witness with \`backend: ${location.backend}\` needs the key \`credentials\``,
      remedy: t`Write \`credentials: { secret: witness }\`, and run \`nyxctl secret set witness\`.`,
    });
  } else if (/^http:/i.test(location.url)) {
    problems.report(places.value(['witness', 'url']), {
      severity: 'warning',
      code: 'NYX_CONFIG_WITNESS',
      message: t`the witness is reached without TLS, so an attacker on the network could let both nodes win`,
      remedy: t`Use an https:// URL.`,
    });
  }
}

function checkWatchdog(
  { places, problems }: CheckContext,
  configuration: ClusterConfiguration,
  { watchdog, location }: WitnessConfiguration,
): void {
  if (!watchdog) return;
  const neededMs = shortestWatchdogMs(location.timeoutMs, configuration.timing);
  if (watchdog.timeoutMs >= neededMs) return;
  problems.report(places.key(['watchdog']), {
    code: 'NYX_CONFIG_TIMING',
    message: t`a watchdog timeout of ${formatDuration(watchdog.timeoutMs)} could reset a healthy node before the witness has answered`,
    allowed: t`at least ${formatDuration(neededMs)} with this \`timing\` and \`witness.timeout\``,
    remedy: t`Raise \`watchdog.timeout\` to ${formatDuration(neededMs)}.`,
  });
}

function checkProtection({ places, problems }: CheckContext, configuration: ClusterConfiguration): void {
  const node = configuration.nodes.find(({ name }) => devicesFor(configuration, name).length === 0);
  const waiting = placedPrimitives(configuration).find((placed) => writtenRequirement(configuration, placed) === null);
  if (!node || !waiting) return;
  problems.report(places.key(['witness']), {
    severity: 'warning',
    code: 'NYX_CONFIG_NODE_WITHOUT_FENCE_DEVICE',
    message: t`${quoted(node.name)} has neither a watchdog nor a fence device, so ${quoted(waiting.primitive.id)} cannot fail over if the node is lost`,
    remedy: t`Write \`watchdog: { self-fencing: true }\`, or add a fence device for each node.`,
  });
}
