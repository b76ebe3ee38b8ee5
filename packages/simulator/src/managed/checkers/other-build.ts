/**
 * Checks that another build of Nyx could share the cluster. Each manager gets a second replica that runs the other
 * build's code. That replica has no clock and no local input: it gets only what the ring delivers to the manager.
 *
 * `pnpm compare build` turns the check on for every simulated cluster. A fix comes with a simulated test of its scenario,
 * so those tests reach the changed code even if no random history does.
 */
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type * as Core from '@nyx/crm/core';
import { type Effects, encodeManagerMessage, type InputBody, type ManagerCore, safetyData } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { membershipOf } from '../world/production-manager.ts';
import type { ManagedChecker } from './checker.ts';

/** The exports of `@nyx/crm/core` that the check needs from a build. Changing them makes earlier commits incomparable. */
export type Build = Pick<typeof Core, 'Replica' | 'cachingEnvironment' | 'decodeMessage' | 'safetyData'>;

const checkout = process.env.NYX_SIM_OTHER_BUILD;

/** The build in the checkout that `NYX_SIM_OTHER_BUILD` names, or `null` without that variable. */
export const OTHER_BUILD: Build | null = checkout ? await import(join(checkout, 'packages/crm/src/core.ts')) : null;

/** Only a replica's own summary depends on this view, and that summary is never sent. */
const NO_RING_VIEW = { incarnation: 0, absent: [], silentMs: {} };

interface Follower {
  readonly replica: Core.Replica;
  /** The manager's state object after its last step. A manager that resumes replaces it. */
  followed: Core.ClusterState;
}

export class OtherBuildAgrees implements ManagedChecker {
  readonly property = 'the other build derives the same safety data from the same messages';
  evaluations = 0;
  readonly environment: Core.Environment;
  readonly #build: Build;
  readonly #followers = new WeakMap<ManagerCore, Follower>();

  constructor(build: Build) {
    this.#build = build;
    this.environment = build.cachingEnvironment();
  }

  onStep(host: ManagedHost, input: InputBody, effects: Effects): void {
    // No message carries the damage that a test does to a state.
    if (!host.manager || host.manager.toleratesFaults) return;
    const { core } = host.manager;
    const follower = this.#followers.get(core) ?? this.#follow(host, core);
    const { replica } = follower;
    const isDelivered = this.#deliver(replica, input);
    if (core.state !== follower.followed && effects.send.some((body) => body.type === 'summary' && body.isResumed))
      replica.resume(this.#copyOf(core), NO_RING_VIEW);
    follower.followed = core.state;
    replica.consequences.length = 0;
    if (!isDelivered) return;
    this.evaluations += 1;
    const difference = replica.integrity.fault?.reason ?? this.#compare(core.state, replica.state);
    if (difference !== null)
      throw new Violation(this.property, `${difference}, on ${host.name} after ${abbreviated(input)}`);
  }

  #compare(own: Core.ClusterState, other: Core.ClusterState): string | null {
    // Most states are equal as they are. Extracting the safety data of each would double the time of a simulation.
    if (JSON.stringify({ ...own, reporting: null }) === JSON.stringify({ ...other, reporting: null })) return null;
    const [ours, theirs] = [safetyData(own), this.#build.safetyData(other)];
    return ours === theirs ? null : differenceOf(JSON.parse(ours), JSON.parse(theirs));
  }

  #follow(host: ManagedHost, core: ManagerCore): Follower {
    const environment = host.release(this.environment);
    const replica = new this.#build.Replica(membershipOf(host, environment).self, environment, this.#copyOf(core));
    const follower = { replica, followed: core.state };
    this.#followers.set(core, follower);
    return follower;
  }

  /** Throws if the other build could not load the state, as it must after a downgrade. */
  #copyOf({ state }: ManagerCore): Core.ClusterState {
    return this.environment.readSnapshot(JSON.stringify(state));
  }

  /** Passes a group change or a message to the replica. Returns false for any other input. */
  #deliver(replica: Core.Replica, input: InputBody): boolean {
    if (input.type === 'group') {
      replica.noteConfiguration(input.configuration);
      if (input.configuration.kind === 'regular') replica.takeMembers(input.configuration, NO_RING_VIEW);
      return true;
    }
    if (input.type !== 'message') return false;
    const decoded = this.#build.decodeMessage(encodeManagerMessage(input.body, input.sent));
    if (!decoded.ok) throw new Violation(this.property, `the other build rejects a message: ${decoded.reason}`);
    replica.takeMessage({ sender: input.sender, ...decoded.sent, body: decoded.body });
    return true;
  }
}

const abbreviated = (value: unknown): string => JSON.stringify(value)?.slice(0, 400) ?? 'absent';

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

/** Describes the first field in which two unequal values differ. */
function differenceOf(ours: unknown, theirs: unknown, path = 'state'): string {
  if (isObject(ours) && isObject(theirs)) {
    const key = Object.keys({ ...ours, ...theirs }).find((each) => !isDeepStrictEqual(ours[each], theirs[each]));
    if (key !== undefined) return differenceOf(ours[key], theirs[key], `${path}.${key}`);
  }
  return `${path} is ${abbreviated(ours)} in this build and ${abbreviated(theirs)} in the other`;
}
