/**
 * Wraps a cluster model and its plan with the cached lookups that explanations need: members, settings and node
 * attributes.
 */

import { indexBy, t } from '@nyx/foundation';
import { attributesOf } from '../../compile/node-attributes.ts';
import { inheritedSettings, withDefaults } from '../../compile/settings.ts';
import type { ClusterModel } from '../../model/cluster-model.ts';
import type { ColocationConstraint } from '../../model/constraint.ts';
import type { NodeModel } from '../../model/node.ts';
import type { ResourceModel } from '../../model/resource.ts';
import { configuredTree } from '../../model/resource-tree.ts';
import type { AllSettings } from '../../model/settings.ts';
import type { NodeVerdict, ResourceAssignment, Schedule } from '../../plan/schedule.ts';
import { schedule } from '../../schedule.ts';
import { attributeOf, metaAttributes, type SettingName } from '../../settings/meta-attributes.ts';
import { withPresentSettings } from '../../settings/present-settings.ts';
import { lineageOf, membersOf } from '../members.ts';
import { Questions } from './questions.ts';

/** A setting as a meta attribute. `owner` is the resource that sets it, or `null` for the resource defaults. */
export interface Setting {
  readonly name: string;
  readonly value: string;
  readonly owner: string | null;
}

const withDependent = indexBy(({ dependent }: ColocationConstraint) => dependent);

export class PlanIndex {
  readonly model: ClusterModel;
  readonly plan: Schedule;
  readonly questions = new Questions();
  readonly #found = new Map<string, readonly ResourceAssignment[]>();
  readonly #attributes = new Map<string, ReadonlyMap<string, string>>();

  constructor(model: ClusterModel, plan: Schedule) {
    this.model = model;
    this.plan = plan;
  }

  /** Returns the primitives and instances that make up the resource. */
  members(resource: string): readonly ResourceAssignment[] {
    const known = this.#found.get(resource);
    if (known) return known;
    const members = membersOf(this.model, this.plan, resource);
    this.#found.set(resource, members);
    return members;
  }

  /** See {@link lineageOf}. */
  lineage(resource: string): readonly ResourceModel[] {
    return lineageOf(this.model, resource);
  }

  /** True if `id` names the resource or one of its parents, so that a constraint on `id` applies to the resource. */
  refersTo(id: string, resource: string): boolean {
    return id === resource || this.lineage(resource).some((each) => each.id === id);
  }

  /** Returns the colocations whose dependent is in the same top-level resource, because each binds all of that. */
  colocationsOf(resource: string): readonly ColocationConstraint[] {
    const top = this.lineage(resource).at(-1);
    const ids = new Set(top ? configuredTree(top).map(({ id }) => id) : []);
    return [...ids].flatMap((id) => withDependent(this.model.constraints.colocations, id));
  }

  /** Returns those of {@link colocationsOf} that have this ID. */
  colocations(id: string, resource: string): readonly ColocationConstraint[] {
    return this.colocationsOf(resource).filter((each) => each.id === id);
  }

  /** Returns the clone that the resource is or belongs to, or `null`. */
  cloneOf(resource: string): Extract<ResourceModel, { kind: 'clone' }> | null {
    return this.lineage(resource).find((each) => each.kind === 'clone') ?? null;
  }

  /** True if the resource has instances that can be promoted. */
  isPromotable(resource: string): boolean {
    return this.settings(resource).promotable;
  }

  /** Returns the settings that are in effect for the resource. */
  settings(resource: string): AllSettings {
    return withDefaults(inheritedSettings(this.model, this.lineage(resource)));
  }

  /** Returns one of {@link settings} for a message, with the place that sets it. */
  setting(resource: string, name: SettingName): Setting {
    const owner = this.lineage(resource).find(({ settings }) => name in settings)?.id ?? null;
    const attribute = attributeOf(name);
    return { name: attribute, value: metaAttributes(this.settings(resource))[attribute] ?? '', owner };
  }

  /** Returns the name by which `what-if set` changes an option of the clone. `nyx.yaml` has it under `clone` or `promotable`. */
  cloneOptionOf(clone: string, option: string): string {
    return `${this.isPromotable(clone) ? 'promotable' : 'clone'}.${option}`;
  }

  node(name: string): NodeModel | undefined {
    return this.model.nodes.find((each) => each.name === name);
  }

  verdict(name: string): NodeVerdict | undefined {
    return this.plan.nodes.find((each) => each.node === name);
  }

  /**
   * Returns the value of a node attribute as rules see it, including built-in attributes, or `null` if it is not set.
   */
  attribute(name: string, attribute: string): string | null {
    const node = this.node(name);
    if (!node) return null;
    const known = this.#attributes.get(name) ?? attributesOf(this.model, node);
    this.#attributes.set(name, known);
    return known.get(attribute) ?? null;
  }
}

/** Runs the scheduler on the model, with time-based settings resolved. Throws the same errors as `schedule`. */
export function indexedPlan(written: ClusterModel): PlanIndex {
  const model = withPresentSettings(written);
  return new PlanIndex(model, schedule(model));
}

/** Describes a setting as a clause, such as `is-managed of web is false`. */
export const settingWords = ({ name, value, owner }: Setting): string =>
  owner === null ? t`the default of ${name} is ${value}` : t`${name} of ${owner} is ${value}`;
