/** Walks and edits the tree of configured resources. */
import type { ClusterModel } from './cluster-model.ts';
import type { CloneModel, PrimitiveModel, ResourceModel } from './resource.ts';

/** Returns the members of a group, or the resource that a clone copies. */
export function partsOf(resource: ResourceModel): readonly ResourceModel[] {
  switch (resource.kind) {
    case 'primitive':
      return [];
    case 'group':
      return resource.members;
    case 'clone':
      return [resource.child];
  }
}

/** Returns the resource and all its configured descendants, parents first. */
export const configuredTree = (resource: ResourceModel): readonly ResourceModel[] => [
  resource,
  ...partsOf(resource).flatMap(configuredTree),
];

/** Returns the primitives in the resource, in order, or the resource itself if it is a primitive. */
export const primitivesIn = (resource: ResourceModel): readonly PrimitiveModel[] =>
  resource.kind === 'primitive' ? [resource] : partsOf(resource).flatMap(primitivesIn);

type Change = <Kind extends ResourceModel>(resource: Kind) => Kind;

/** Returns the model with `change` applied to the resource with the given ID, at any nesting depth. */
export function changeResource(model: ClusterModel, id: string, change: Change): ClusterModel {
  return { ...model, resources: model.resources.map((resource) => changeWithin(resource, id, change)) };
}

function changeWithin(resource: ResourceModel, id: string, change: Change): ResourceModel {
  const own = resource.id === id ? change(resource) : resource;
  switch (own.kind) {
    case 'primitive':
      return own;
    case 'group':
      return { ...own, members: own.members.map((member) => (member.id === id ? change(member) : member)) };
    case 'clone':
      return { ...own, child: changeWithin(own.child, id, change) as CloneModel['child'] };
  }
}
