/**
 * Checks that an acknowledged change is durable: on the disks of all current members or on a majority, depending on the
 * command.
 */

import type { InputBody } from '@nyx/crm/core';
import { isMember, messageOf, reportingOf } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker, OperatorRequest } from './checker.ts';
import { hasMostVotes } from './votes.ts';

/** Commands that are acknowledged once every current member has written them to disk. */
const NEEDS_ALL_DISKS: readonly string[] = [
  'configure',
  'standby',
  'unstandby',
  'maintenance',
  'stop',
  'start',
  'claim-promotion',
  'release-promotion',
  'use-local-data',
  'put-user',
  'remove-user',
  'end-sessions',
  'set-role',
  'create-token',
  'revoke-token',
  'create-invitation',
  'use-invitation',
  'withdraw-invitation',
];
/** Commands that are acknowledged once a majority has written them to disk (one node in a two-node cluster). */
const NEEDS_MAJORITY_OF_DISKS: readonly string[] = ['move', 'cleanup', 'restart'];

type Acceptance = { readonly seq: number; readonly version: number; readonly summary: string };

export class AcknowledgedChangesAreOnDisk implements ManagedChecker {
  readonly property = 'acknowledged changes are on disk';
  readonly needsOneHistory = true;
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  /** The revision with which each command was first applied. It is the evidence if the event log is damaged. */
  readonly #revisions = new Map<string, number>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onStep({ manager }: ManagedHost, input: InputBody): void {
    if (
      manager &&
      input.type === 'message' &&
      input.body.type === 'command' &&
      !this.#revisions.has(input.body.commandId)
    )
      this.#revisions.set(input.body.commandId, manager.core.state.revision);
  }

  onAnswer({ id, host: name, command, answer }: OperatorRequest): void {
    if (answer === null || !('acceptance' in answer)) return;
    // In a frozen cluster, a cleanup only restarts managers, and a node with a fault writes nothing.
    if (this.#cluster.host(name).manager?.toleratesFaults) return;
    const { acceptance } = answer;
    if (acceptance.isUnchanged) return;
    const { hosts } = this.#cluster;
    const lacking = (host: ManagedHost): boolean => !this.#hasChange(host, id, acceptance);
    if (NEEDS_ALL_DISKS.includes(command.type)) {
      this.evaluations++;
      const { nodes = [] } = this.#cluster.host(name).manager?.core.state ?? {};
      const members = nodes.filter(isMember).map((node) => node.name);
      const without = hosts.filter((host) => members.includes(host.name) && lacking(host));
      if (without.length > 0)
        this.#fail(name, id, `it is not on the disk of ${without.map((host) => host.name).join(' and ')}`);
    } else if (NEEDS_MAJORITY_OF_DISKS.includes(command.type)) {
      this.evaluations++;
      const isWritten = ({ disk }: ManagedHost): boolean => {
        const state = disk.read();
        if (!state || this.#cluster.host(name).manager?.toleratesDamagedReporting)
          return (state?.revision ?? 0) >= (this.#revisions.get(id) ?? 1);
        return reportingOf(state).journal.some(
          (entry) => entry.seq === acceptance.seq && messageOf(entry) === acceptance.summary,
        );
      };
      const disks = hosts.filter(isWritten);
      const configuration = this.#cluster.host(name).manager?.core.configuration;
      const isEnough = configuration?.quorum.twoNode
        ? disks.length > 0
        : hasMostVotes(configuration?.nodes ?? [], disks);
      if (!isEnough) this.#fail(name, id, `it is on only ${disks.length} of ${hosts.length} disks`);
    }
  }

  /** True if the host's disk has the change, either committed or as a pending proposal. */
  #hasChange(host: ManagedHost, id: string, { version }: Acceptance): boolean {
    const written = host.disk.read();
    if (written === null) return false;
    return (
      (written.committed.version?.sequence ?? 0) >= version ||
      written.proposals.some(({ commandId }) => commandId === id)
    );
  }

  #fail(host: string, id: string, words: string): never {
    throw new Violation(this.property, `${host} acknowledged ${id}, but ${words}`);
  }
}
