/** What a kind of finding is: how it shows in the facts, what it says, and what to type. */
import type { ClusterConfiguration } from '@nyx/crm/configuration';
import type { FailoverTestResult, HostFinding } from '@nyx/crm/contract';
import type { HostFacts } from './facts.ts';

/** A host that has looked. */
export interface ExaminedHost {
  readonly node: string;
  readonly facts: HostFacts;
  /** Its civil time at a moment that was the same for all; null where there was none. */
  readonly clockMs: number | null;
}

/** A node that has not answered. */
export interface SilentNode {
  readonly node: string;
  /** `absent`: it is not in the cluster. `mute`: its ring is, and its manager says nothing. */
  readonly how: 'absent' | 'mute';
}

export interface Examined {
  /** Null before there is one. */
  readonly configuration: ClusterConfiguration | null;
  readonly hosts: readonly ExaminedHost[];
  readonly silent: readonly SilentNode[];
  /** Null where there was none, and undefined where nobody knows. */
  readonly lastFailoverTest: FailoverTestResult | null | undefined;
}

export type Occurrence = Pick<HostFinding, 'nodes' | 'message' | 'remedy' | 'commands'>;

export interface FindingKind {
  readonly severity: HostFinding['severity'];
  look(examined: Examined): readonly Occurrence[];
  /** Whether a test types its commands (`test/namespaces/doctor.test.ts`), or why none can; `none`: there are no commands. */
  readonly commands: 'tried' | 'none' | { readonly untriedBecause: string };
}

/** Every pair of the list, the earlier one first. */
export const pairs = <Item>(items: readonly Item[]): readonly (readonly [Item, Item])[] =>
  items.flatMap((one, index) => items.slice(index + 1).map((other) => [one, other] as const));

export const seconds = (milliseconds: number): string => `${(milliseconds / 1000).toFixed(1)} s`;
