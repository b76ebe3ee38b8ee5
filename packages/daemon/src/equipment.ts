/** Exposes this node's agent catalog, secret store, fence device tests and alert tests to the REST API. */
import { type Agents, type AlertPayload, FENCE_PARAMETERS_BY_EXECUTOR } from '@nyx/agents';
import type { AgentManual, Equipment, TestReport } from '@nyx/contract';
import { deliverAlert, type RunningManager } from '@nyx/crm';
import type { Examiner } from '@nyx/doctor';
import { formatDuration, isNyxError, isSecretName, NyxError, type NyxErrorCode, t } from '@nyx/foundation';

interface EquipmentParts {
  readonly manager: Pick<RunningManager, 'status' | 'noteDeviceTest' | 'noteAlertTest'>;
  readonly agents: Pick<Agents, 'catalogue' | 'alerts'>;
  readonly examiner: Examiner;
  readonly secrets: Equipment['secrets'];
}

function named<Entry extends { readonly id: string }>(
  entries: readonly Entry[],
  id: string,
  code: NyxErrorCode,
): Entry {
  const found = entries.find((entry) => entry.id === id);
  if (found) return found;
  throw new NyxError(
    code,
    t`${id} is not configured (configured: ${entries.map((entry) => entry.id).join(', ') || 'none'})`,
  );
}

async function manualOf({ agents }: EquipmentParts, agent: string): Promise<AgentManual> {
  const metadata = await agents.catalogue.metadata(agent);
  if (isNyxError(metadata)) throw metadata;
  const supplied = agent.startsWith('fence_') ? FENCE_PARAMETERS_BY_EXECUTOR : [];
  const parameters = metadata.parameters
    .filter(({ name, deprecated }) => !deprecated && !supplied.includes(name))
    .map(({ name, shortDescription, longDescription = '', required, defaultValue, type, options }) => ({
      name,
      description: shortDescription,
      longDescription,
      type,
      secret: type === 'string' && isSecretName(name),
      required,
      defaultValue,
      values: type === 'boolean' ? ['true', 'false'] : [...options],
    }));
  const actions = metadata.actions.map(({ name, timeoutMs, intervalMs }) => ({
    name,
    timeout: timeoutMs ? formatDuration(timeoutMs) : '',
    interval: intervalMs ? formatDuration(intervalMs) : '',
  }));
  return { agent, description: metadata.shortDescription, parameters, actions };
}

async function testDevice({ manager, examiner }: EquipmentParts, id: string): Promise<TestReport> {
  const { targets } = named(manager.status().fencing.devices, id, 'NYX_CLUSTER_UNKNOWN_DEVICE');
  const { report, test } = await examiner.testDevice(id, targets);
  if (test !== null) manager.noteDeviceTest(test);
  return report;
}

async function testAlert(parts: EquipmentParts, id: string, by: string): Promise<TestReport> {
  const { manager, agents, examiner, secrets } = parts;
  const alert = named(examiner.configuration()?.alerts ?? [], id, 'NYX_CLUSTER_UNKNOWN_ALERT');
  const { cluster, seenBy, at, nodes } = manager.status();
  const news: AlertPayload = {
    cluster,
    kind: 'test',
    seq: 0,
    at,
    text: t`This is a test alert sent by ${by} from ${seenBy}. No action is needed.`,
    node: seenBy,
    nodeId: nodes.find(({ name }) => name === seenBy)?.id ?? null,
    resource: null,
    data: {},
  };
  const reason = await deliverAlert(
    { sender: agents.alerts, resolveSecret: (name) => secrets.read(name) },
    alert,
    news,
  );
  const works = reason === null;
  if (works) manager.noteAlertTest(id);
  const message = works
    ? t`${seenBy} sent a test alert to ${id}`
    : t`${seenBy} could not send a test alert to ${id}: ${reason}`;
  return { works, attempts: [{ works, message }] };
}

export function equipmentOf(parts: EquipmentParts): Equipment {
  const { agents, examiner } = parts;
  return {
    agents: async () => ({
      resourceAgents: [...(await agents.catalogue.listResourceAgents())],
      fenceAgents: [...(await agents.catalogue.listFenceAgents())],
    }),
    secrets: parts.secrets,
    manualOf: (agent) => manualOf(parts, agent),
    testDevice: (id) => testDevice(parts, id),
    receivers: () =>
      (examiner.configuration()?.alerts ?? []).map(({ id, receiver, events }) => ({
        id,
        to: receiver.to,
        events: [...events],
      })),
    testAlert: (id, by) => testAlert(parts, id, by),
  };
}
