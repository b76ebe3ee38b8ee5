/** The inputs for building a manager's production state machine. The simulator builds it only in this file. */
import type { StatusView } from '@nyx/contract';
import { type ClusterState, type Effects, type Environment, ManagerCore, settingsOfNode } from '@nyx/crm/core';
import type { ManagedHost } from './managed-host.ts';

export interface ManagerStart {
  readonly host: Pick<ManagedHost, 'name' | 'document' | 'poweredSinceMs' | 'release' | 'checkpoint'>;
  /** An ID that is unique to this manager process. */
  readonly startId: string;
  /** The state recovered from disk, or `null`. */
  readonly recovered: ClusterState | null;
  readonly environment: Environment;
}

const CONFIGURATION_FILE = '/etc/nyx/nyx.yaml';

/**
 * Computes the status at most once per input. Checkers and waiting tests read the status far more often than a manager
 * gets an input, and only an input can change it.
 */
class StatusCachingCore extends ManagerCore {
  #status: StatusView | null = null;

  override step(input: Parameters<ManagerCore['step']>[0]): Effects {
    this.#status = null;
    return super.step(input);
  }

  override status(): StatusView {
    this.#status ??= super.status();
    return this.#status;
  }
}

/** Returns the member's identity and the cluster's name, from the host's own configuration file. */
export function membershipOf(
  { name: hostName, document, poweredSinceMs }: Omit<ManagerStart['host'], 'release' | 'checkpoint'>,
  environment: Environment,
): Pick<ConstructorParameters<typeof ManagerCore>[0], 'self' | 'cluster'> {
  const reading = environment.readDocument(document, CONFIGURATION_FILE);
  if (!reading.ok) throw new Error(reading.refusal.message);
  const settings = settingsOfNode(reading.configuration, hostName);
  const self = settings?.nodes.find((node) => node.name === settings.self);
  if (!settings || !self) throw new Error(`${hostName} is not among the nodes of its configuration file`);
  return {
    self: {
      name: self.name,
      id: self.id,
      boot: String(poweredSinceMs),
      roster: settings.nodes.map(({ name, id, votes }) => ({ name, id, votes })),
      file: { path: CONFIGURATION_FILE, digest: reading.digest, document: reading.document },
      shared: settings.shared,
      twoNode: settings.quorum.twoNode,
      waitForAll: settings.quorum.waitForAll,
      ringPort: settings.ports.ring,
    },
    cluster: settings.cluster,
  };
}

export function buildManager(start: ManagerStart): ManagerCore {
  const { host, startId, recovered } = start;
  const environment = host.release(start.environment);
  return new StatusCachingCore({
    ...membershipOf(host, environment),
    startId,
    environment,
    recovered,
    checkpoint: host.checkpoint,
    divergedDirectory: '/var/lib/nyx/manager/diverged',
  });
}
