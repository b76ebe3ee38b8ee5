/**
 * Reads a configuration into rules about primitives, following `docs/reference/configuration.md`. It has its own reader,
 * so that a mistake in the product's translation of constraints cannot hide from the checker. The text must be valid.
 */
import { parse } from 'yaml';

export type ActiveRole = 'started' | 'promoted';

export interface Primitive {
  /** The ID of the top-level resource, which may be the primitive itself. */
  readonly parent: string;
  readonly clone: CloneOptions | null;
  /** The operations with `on-fail: block` or `ignore`, whose failure the cluster does not recover from. */
  readonly unrecovered: readonly string[];
  /** True if `on-fail: ignore` makes a failed stop count as a success. */
  readonly ignoresFailedStop: boolean;
}

/** `dependent` may enter `role` only while one of the `prerequisites` has the role `needs`. */
export interface DependencyRule {
  readonly dependent: string;
  readonly role: ActiveRole;
  readonly prerequisites: readonly string[];
  readonly needs: ActiveRole;
  /** The instances that count: those of the same group instance, of the same node, or of the whole cluster. */
  readonly scope: 'group' | 'node' | 'cluster';
  /** How many instances must have the role before the dependent starts. */
  readonly minimum: number;
  readonly isSymmetrical: boolean;
}

interface Step {
  readonly operation: string;
  readonly resource: string;
}

/** `step` must not begin while `during` is in flight. */
export interface ExclusionRule {
  readonly step: Step;
  readonly during: Step;
}

export interface Placed {
  readonly members: readonly string[];
  readonly role: ActiveRole | 'unpromoted';
}

export interface ColocationRule {
  readonly dependent: Placed;
  readonly primary: Placed;
  readonly isApart: boolean;
  /** The value of the attribute under `by` on each node, or `null` if every node is its own location. */
  readonly locations: Readonly<Record<string, unknown>> | null;
}

export interface Rules {
  readonly primitives: ReadonlyMap<string, Primitive>;
  readonly dependencies: readonly DependencyRule[];
  readonly exclusions: readonly ExclusionRule[];
  readonly colocations: readonly ColocationRule[];
  /** The primitives that a change in progress has removed. */
  readonly removed?: ReadonlySet<string>;
}

interface CloneOptions {
  readonly interleave?: boolean;
  readonly ordered?: boolean;
  readonly notify?: boolean;
  readonly minimum?: number;
  readonly promoted?: number;
}

type OneOrMany<Item> = Item | readonly Item[];

interface WrittenResource {
  readonly template?: string;
  readonly operations?: Readonly<Record<string, OneOrMany<{ readonly 'on-fail'?: string }>>>;
  readonly primitive?: WrittenResource;
  readonly group?: Readonly<Record<string, WrittenResource>>;
  readonly clone?: CloneOptions;
  readonly promotable?: CloneOptions;
}

interface WrittenConstraint {
  readonly order?: readonly (OneOrMany<string> | { readonly any: readonly string[] })[];
  readonly kind?: string;
  readonly symmetrical?: boolean;
  readonly colocate?: OneOrMany<string>;
  readonly with?: string;
  readonly separate?: OneOrMany<string>;
  readonly from?: string;
  readonly score?: number | 'must';
  readonly by?: string;
}

interface WrittenDocument {
  readonly nodes?: Readonly<Record<string, { readonly attributes?: Readonly<Record<string, unknown>> }>>;
  readonly templates?: Readonly<Record<string, WrittenResource>>;
  readonly resources?: Readonly<Record<string, WrittenResource>>;
  readonly constraints?: readonly WrittenConstraint[];
}

const listOf = <Item>(value: OneOrMany<Item> | undefined): readonly Item[] => [value ?? []].flat() as Item[];

const ROLE_AFTER: Readonly<Record<string, ActiveRole>> = { start: 'started', promote: 'promoted' };
const OPPOSITE: Readonly<Record<string, string>> = {
  start: 'stop',
  stop: 'start',
  promote: 'demote',
  demote: 'promote',
};

/** Returns the rules of a valid configuration. */
export function readRules(text: string): Rules {
  const document = parse(text) as WrittenDocument;
  const { primitives, dependencies, exclusions, colocations } = new RuleReader(document);
  return { primitives, dependencies, exclusions, colocations };
}

class RuleReader {
  readonly primitives = new Map<string, Primitive>();
  readonly dependencies: DependencyRule[] = [];
  readonly exclusions: ExclusionRule[] = [];
  readonly colocations: ColocationRule[] = [];
  readonly #document: WrittenDocument;
  /** The primitives of each top-level resource. */
  readonly #members = new Map<string, readonly string[]>();

  constructor(document: WrittenDocument) {
    this.#document = document;
    for (const [id, resource] of Object.entries(document.resources ?? {})) this.#readResource(id, resource);
    for (const constraint of document.constraints ?? []) this.#readColocation(constraint);
    for (const constraint of document.constraints ?? []) this.#readOrder(constraint);
  }

  #membersOf(id: string): readonly string[] {
    return this.#members.get(id) ?? [id];
  }

  #readResource(parent: string, resource: WrittenResource): void {
    const clone = resource.promotable ?? resource.clone ?? null;
    const written = resource.group ?? { [parent]: resource.primitive ?? resource };
    const members = Object.keys(written);
    this.#members.set(parent, members);
    for (const [id, { template = '', operations }] of Object.entries(written)) {
      const withPolicy = (...policies: readonly string[]) =>
        Object.entries({ ...this.#document.templates?.[template]?.operations, ...operations })
          .filter(([, settings]) => listOf(settings).some((each) => policies.includes(each['on-fail'] ?? '')))
          .map(([operation]) => operation);
      this.primitives.set(id, {
        parent,
        clone,
        unrecovered: withPolicy('block', 'ignore'),
        ignoresFailedStop: withPolicy('ignore').includes('stop'),
      });
    }
    const roles: readonly ActiveRole[] = resource.promotable ? ['started', 'promoted'] : ['started'];
    const terms = { scope: 'group', minimum: 1, isSymmetrical: true } as const;
    for (const [index, dependent] of members.entries())
      for (const earlier of members.slice(0, index))
        for (const role of roles)
          this.dependencies.push({ dependent, role, prerequisites: [earlier], needs: role, ...terms });
    const start = { operation: 'start', resource: parent };
    if (clone?.ordered) this.#exclude(start, start);
  }

  #exclude(step: Step, during: Step): void {
    for (const resource of this.#membersOf(step.resource))
      for (const other of this.#membersOf(during.resource))
        this.exclusions.push({ step: { ...step, resource }, during: { ...during, resource: other } });
  }

  #readOrder({ order = [], kind = 'mandatory', symmetrical = true }: WrittenConstraint): void {
    const stages = order.map((stage) => {
      const isAny = typeof stage === 'object' && 'any' in stage;
      const steps = listOf(isAny ? stage.any : stage).map((text): Step => {
        const [resource = '', operation = 'start'] = text.trim().split(/\s+/).toReversed();
        return { operation, resource };
      });
      return { isAny, steps };
    });
    for (const [index, { steps }] of stages.entries()) {
      const before = stages[index - 1];
      const others = stages.filter((_, other) => other !== index).flatMap((stage) => stage.steps);
      for (const step of steps) {
        if (kind === 'serialize') for (const other of others) this.#exclude(step, other);
        if (kind !== 'mandatory' || before === undefined) continue;
        if (before.isAny) this.#require(step, before.steps, true, symmetrical);
        else for (const first of before.steps) this.#require(step, [first], false, symmetrical);
      }
    }
  }

  /** Orders `then` after one of `firsts`, which all have the same operation. */
  #require(then: Step, firsts: readonly Step[], isAny: boolean, isSymmetrical: boolean): void {
    const [first] = firsts;
    if (first === undefined) return;
    const role = ROLE_AFTER[then.operation];
    const needs = ROLE_AFTER[first.operation];
    if (role === undefined || needs === undefined) {
      // A stop or demotion is not a state that a later step could require, so only the sequence is defined.
      const opposite = (step: Step): Step => ({ ...step, operation: OPPOSITE[step.operation] ?? '' });
      if (!isAny) this.#exclude(then, first);
      if (!isAny && isSymmetrical) this.#exclude(opposite(first), opposite(then));
      return;
    }
    const choices = isAny
      ? [firsts.flatMap(({ resource }) => this.#membersOf(resource).slice(-1))]
      : this.#membersOf(first.resource).map((member) => [member]);
    for (const dependent of this.#membersOf(then.resource)) {
      for (const prerequisites of choices) {
        const clone = isAny ? null : this.primitives.get(prerequisites[0] ?? '')?.clone;
        const isLocal = !isAny && needs === 'started' && this.#isInterleaved(prerequisites[0] ?? '', dependent);
        const [scope, minimum] = [isLocal ? 'node' : 'cluster', clone?.minimum ?? 1] as const;
        this.dependencies.push({ dependent, role, prerequisites, needs, scope, minimum, isSymmetrical });
      }
    }
  }

  /**
   * True if only the instance on the dependent's own node counts. That needs a dependent that runs only beside an
   * instance: another interleaved clone, or a resource that is colocated with the clone.
   */
  #isInterleaved(prerequisite: string, dependent: string): boolean {
    const [first, then] = [prerequisite, dependent].map((id) => this.primitives.get(id)?.clone);
    if (!first || first.minimum !== undefined) return false;
    if (then) return then.interleave !== false;
    return this.colocations.some(
      ({ dependent: { members }, primary, isApart, locations }) =>
        !isApart && !locations && members.includes(dependent) && primary.members.includes(prerequisite),
    );
  }

  #readColocation({ colocate, separate, score = 'must', by, ...constraint }: WrittenConstraint): void {
    if (score !== 'must') return;
    const placed = (text: string): Placed => {
      const [resource = '', role = 'started'] = text.trim().split(/\s+/).toReversed();
      return { members: this.#membersOf(resource), role: role as Placed['role'] };
    };
    const nodes = Object.entries(this.#document.nodes ?? {});
    const locations = by ? Object.fromEntries(nodes.map(([name, { attributes }]) => [name, attributes?.[by]])) : null;
    for (const text of listOf(colocate ?? separate)) {
      const primary = placed(constraint.with ?? constraint.from ?? '');
      this.colocations.push({ dependent: placed(text), primary, isApart: separate !== undefined, locations });
    }
  }
}

/**
 * Returns the rules to enforce while the cluster changes from one configuration to the next. An operation that begins
 * now may have been decided under either, so a rule holds if both have it. A rule about a new resource holds at once, and
 * a removed resource stops after its former dependents and before its former prerequisites.
 */
export function rulesDuringChange(before: Rules, after: Rules): Rules {
  const known = new Set([...before.dependencies, ...before.exclusions].map((rule) => JSON.stringify(rule)));
  const isKept = (rule: DependencyRule | ExclusionRule): boolean => known.has(JSON.stringify(rule));
  const removed = new Set([...before.primitives.keys()].filter((id) => !after.primitives.has(id)));
  const isRemoved = ({ dependent, prerequisites }: DependencyRule): boolean =>
    [dependent, ...prerequisites].some((id) => removed.has(id));
  return {
    removed,
    primitives: new Map([...before.primitives, ...after.primitives]),
    dependencies: [
      ...after.dependencies.filter((rule) => isKept(rule) || !before.primitives.has(rule.dependent)),
      ...before.dependencies.filter(isRemoved),
    ],
    exclusions: after.exclusions.filter(isKept),
    colocations: [],
  };
}
