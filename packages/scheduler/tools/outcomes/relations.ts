/**
 * What the configuration says about the resources of a comparison, and about their order. It shares no logic with the
 * scheduler, and follows `docs/reference/configuration.md`.
 */

import {
  type ClusterModel,
  type OrderedOperation,
  type ResourceHistory,
  type ResourceModel,
  resourceActivity,
} from '../../src/index.ts';
import { configuredTree, primitivesIn } from '../../src/model/resource-tree.ts';
import { metaAttributes } from '../../src/settings/meta-attributes.ts';

type Order = ClusterModel['constraints']['orders'][number];

/** The operation of each of the primitives. */
interface Stage {
  readonly primitives: readonly string[];
  readonly operation: OrderedOperation;
}

/** A local link holds only between the instances on one node. */
interface Link {
  readonly to: string;
  readonly isLocal: boolean;
}

const OPPOSITE = { start: 'stop', stop: 'start', promote: 'demote', demote: 'promote' } as const;

/** The OCF exit codes for running, failed and degraded in the promoted role. */
const PROMOTED_CODES = [8, 9, 191];

export const primitiveOf = (resource: string): string => resource.replace(/(:\d+)+$/, '');
const isTrue = (value: string | undefined): boolean => /^(true|on|yes|y|1)$/i.test(value ?? '');
const eventOf = (operation: string, resource: string): string => `${operation} ${primitiveOf(resource)}`;

export class Relations {
  readonly #model: ClusterModel;
  /** The resource and its outermost parent, by the ID of every resource. */
  readonly #places = new Map<string, { readonly own: ResourceModel; readonly top: ResourceModel }>();
  readonly #links = { mandatory: new Map<string, Link[]>(), optional: new Map(), serialize: new Map() };
  #activity: ReturnType<typeof resourceActivity> | undefined;

  constructor(model: ClusterModel) {
    this.#model = model;
    for (const top of model.resources) {
      for (const own of configuredTree(top)) this.#places.set(own.id, { own, top });
    }
    for (const { own, top } of this.#places.values())
      this.#linkWithin(own, own.kind === 'primitive' || top.kind === 'clone');
    for (const order of model.constraints.orders) {
      const stages = this.#stagesOf(order);
      for (const [index, then] of stages.entries()) {
        // No two steps of a serialization overlap, while the other kinds link only neighbors.
        for (const first of stages.slice(order.kind === 'serialize' ? 0 : Math.max(0, index - 1), index)) {
          const isLocal = this.#areInterleaved(first, then);
          this.#link(order.kind, first, then, {
            isLocal,
            isSymmetrical: order.symmetrical ?? order.kind !== 'serialize',
          });
        }
      }
    }
  }

  /** Returns the ID of the clone that contains the resource, or `null`. */
  cloneOf(resource: string): string | null {
    const top = this.#places.get(primitiveOf(resource))?.top;
    return top?.kind === 'clone' ? top.id : null;
  }

  /** Returns the IDs of the primitives in a configured resource. */
  primitivesIn(id: string): readonly string[] {
    const own = this.#places.get(id)?.own;
    return own ? primitivesIn(own).map((primitive) => primitive.id) : [];
  }

  /** Returns a meta attribute of the primitive, which it may inherit from its outermost parent or the defaults. */
  #meta(resource: string, name: string): string | undefined {
    const place = this.#places.get(primitiveOf(resource));
    const settings = { ...this.#model.resourceDefaults, ...place?.top.settings, ...place?.own.settings };
    return metaAttributes(settings)[name] ?? place?.own.otherMeta?.[name];
  }

  isFenceDevice(resource: string): boolean {
    const own = this.#places.get(primitiveOf(resource))?.own;
    return own?.kind === 'primitive' && own.agent.class === 'stonith';
  }

  /** Returns what a start needs. A fence device needs only quorum, and any other resource may need unfencing. */
  requires(resource: string): string {
    return this.#meta(resource, 'requires') ?? (this.isFenceDevice(resource) ? 'quorum' : 'unfencing');
  }

  /** Returns a numeric option of the resource's clone. */
  cloneOption(resource: string, name: 'clone-min' | 'promoted-max'): number | null {
    const text = this.cloneOf(resource) === null ? undefined : this.#meta(this.cloneOf(resource) ?? '', name);
    return text === undefined ? null : Number(text);
  }

  get nodes(): readonly string[] {
    return this.#model.nodes.map(({ name }) => name);
  }

  /** True if the partition has no quorum, and its policy is to stop the resources. */
  get mustStopAll(): boolean {
    return !this.#model.quorate && ['stop', 'demote'].includes(this.#model.options.noQuorumPolicy);
  }

  isSet(resource: string, name: string): boolean {
    return isTrue(this.#meta(resource, name));
  }

  isUnmanaged(resource: string): boolean {
    return this.isSet(resource, 'maintenance') || !isTrue(this.#meta(resource, 'is-managed') ?? 'true');
  }

  isAnonymous(resource: string): boolean {
    const place = this.#places.get(primitiveOf(resource));
    if (place?.top.kind !== 'clone') return primitiveOf(resource) !== resource;
    const canBeUnique = primitivesIn(place.top).every(({ agent }) => ['ocf', 'stonith'].includes(agent.class));
    const unique = this.#meta(resource, 'globally-unique');
    return !(canBeUnique && (unique === undefined ? (place.top.settings.perNode ?? 1) > 1 : isTrue(unique)));
  }

  /** Drops the number of an anonymous instance, because such instances are interchangeable. */
  nameOf(resource: string): string {
    return resource.includes(':') && this.isAnonymous(resource) ? primitiveOf(resource) : resource;
  }

  /** Returns the resources that are active on the node before the first plan. */
  activeOn(node: string): readonly string[] {
    this.#activity ??= resourceActivity(this.#model);
    return this.#activity.filter(({ activeOn }) => activeOn.includes(node)).map(({ resource }) => resource);
  }

  /** True if the node's history of the resource has any sign of the promoted role, however old. */
  mayBePromoted(resource: string, node: string): boolean {
    return this.#historyOf(resource, node).some(
      ({ operation, exitCode }) => ['promote', 'demote'].includes(operation) || PROMOTED_CODES.includes(exitCode),
    );
  }

  /** True if the node's history has the operation without a result. */
  isPending({ verb, resource, node }: Operation): boolean {
    return this.#historyOf(resource, node).some(({ operation, status }) => operation === verb && status === 'pending');
  }

  isTargetOfFailedMigration({ resource, node }: Operation): boolean {
    return this.nodes
      .flatMap((source) => this.#historyOf(resource, source))
      .some(
        ({ operation, migrateTarget, status, exitCode }) =>
          operation === 'migrate_to' && migrateTarget === node && status !== 'pending' && exitCode !== 0,
      );
  }

  #historyOf(resource: string, node: string): ResourceHistory['operations'] {
    return this.#model.history
      .filter((entry) => entry.node === node && this.nameOf(entry.resource) === this.nameOf(resource))
      .flatMap(({ operations }) => operations);
  }

  /** True if an order of this kind relates the operations. Mandatory orders and groups also form chains. */
  isOrdered(kind: Order['kind'], first: Operation, then: Operation): boolean {
    const isChained = kind === 'mandatory';
    return this.#leadsTo(first, then, isChained, (event) => this.#links[kind].get(event) ?? []);
  }

  /**
   * True if mandatory orders lead from the first operation to the second, directly or through `planned` ones. A chain also
   * passes through the stop or demotion of a resource that lacks that role everywhere, but not through a contradiction.
   */
  isChained(first: Operation, then: Operation, planned: readonly Operation[]): boolean {
    const linksFrom = (event: string) => this.#links.mandatory.get(event) ?? [];
    const follows = (one: Operation, next: Operation): boolean =>
      linksFrom(eventOf(one.verb, one.resource)).some(
        ({ to, isLocal }) => to === eventOf(next.verb, next.resource) && (!isLocal || one.node === next.node),
      );
    const passed = [...planned, ...this.#endedOperations()];
    const reached = new Set([first]);
    for (const each of reached) {
      if (follows(each, then)) return true;
      for (const next of passed) if (follows(each, next) && !this.isOrdered('mandatory', next, next)) reached.add(next);
    }
    return false;
  }

  /** Returns, for each node, the stops of the primitives that are active nowhere, and the demotions of those promoted nowhere. */
  #endedOperations(): readonly Operation[] {
    this.#activity ??= resourceActivity(this.#model);
    const active = this.#activity.filter(({ activeOn }) => activeOn.length > 0);
    const holders = { stop: active, demote: active.filter(({ role }) => role === 'Promoted') };
    return Object.entries(holders).flatMap(([verb, instances]) =>
      [...this.#places.keys()]
        .filter((id) => !instances.some(({ resource }) => primitiveOf(resource) === id))
        .flatMap((resource) => this.nodes.map((node) => ({ verb, resource, node }))),
    );
  }

  /** True if mandatory orders also lead back from the second operation to the first, directly or through a restart. */
  isContradicted(first: Operation, then: Operation): boolean {
    return this.#leadsTo(then, first, true, (event) => [
      ...(this.#links.mandatory.get(event) ?? []),
      { to: event.replace(/^stop /, 'start ').replace(/^demote /, 'promote '), isLocal: false },
    ]);
  }

  #leadsTo(
    first: Operation,
    then: Operation,
    isChained: boolean,
    linksFrom: (event: string) => readonly Link[],
  ): boolean {
    const goal = eventOf(then.verb, then.resource);
    const reached = new Map([[eventOf(first.verb, first.resource), true]]);
    const open = [...reached];
    for (const [event, wasLocal] of open) {
      for (const link of linksFrom(event)) {
        const isLocal = wasLocal && link.isLocal;
        if (link.to === goal && (!isLocal || first.node === then.node)) return true;
        if (reached.get(link.to) === false || reached.get(link.to) === isLocal) continue;
        reached.set(link.to, isLocal);
        if (isChained) open.push([link.to, isLocal]);
      }
    }
    return false;
  }

  #linkWithin(resource: ResourceModel, isLocal: boolean): void {
    const link = (first: string, firstDoes: OrderedOperation, then: string, thenDoes: OrderedOperation): void =>
      this.#link(
        'mandatory',
        { primitives: [first], operation: firstDoes },
        { primitives: [then], operation: thenDoes },
        { isLocal, isSymmetrical: true },
      );
    if (resource.kind === 'primitive') link(resource.id, 'start', resource.id, 'promote');
    if (resource.kind !== 'group') return;
    for (const [index, { id }] of resource.members.entries()) {
      const previous = resource.members[index - 1]?.id;
      if (previous === undefined) continue;
      link(previous, 'start', id, 'start');
      link(previous, 'promote', id, 'promote');
    }
  }

  #stagesOf(order: Order): readonly Stage[] {
    const stage = (ids: readonly string[], operation: OrderedOperation = 'start'): Stage => ({
      primitives: ids.flatMap((id) => this.primitivesIn(id)),
      operation,
    });
    if (!('sets' in order)) return [stage([order.first], order.firstAction), stage([order.then], order.thenAction)];
    return order.sets.map(({ resources, action }) => stage(resources, action));
  }

  #areInterleaved(first: Stage, then: Stage): boolean {
    const areClones = [...first.primitives, ...then.primitives].every((id) => this.cloneOf(id) !== null);
    return areClones && then.primitives.every((id) => this.isSet(id, 'interleave'));
  }

  #link(kind: Order['kind'], first: Stage, then: Stage, how: { isLocal: boolean; isSymmetrical: boolean }): void {
    const links: Map<string, Link[]> = this.#links[kind];
    const add = (from: string, to: string): void => {
      links.set(from, [...(links.get(from) ?? []), { to, isLocal: how.isLocal }]);
    };
    for (const one of first.primitives) {
      for (const other of then.primitives) {
        add(eventOf(first.operation, one), eventOf(then.operation, other));
        if (how.isSymmetrical) add(eventOf(OPPOSITE[then.operation], other), eventOf(OPPOSITE[first.operation], one));
      }
    }
  }
}

interface Operation {
  readonly verb: string;
  readonly resource: string;
  readonly node: string;
}
