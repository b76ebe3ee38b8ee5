/** Resolves the node and resource names in a command line to the names that the cluster uses. */
import type { ClusterModel, PrimitiveModel, ResourceModel } from '@nyx/scheduler';
import { PROGRAM_EXIT } from './exit-codes.ts';
import { ProgramFailure } from './program-call.ts';

/** Returns the name of the node that matches `text`, by name (ignoring case) or by node ID. */
export function nodeNamed({ nodes }: ClusterModel, text: string): string {
  const name = text.toLowerCase();
  const node =
    nodes.find((each) => each.name === text) ??
    nodes.find((each) => each.name.toLowerCase() === name || each.id === text);
  if (!node) throw new ProgramFailure(PROGRAM_EXIT.noHost, `there is no node ${text}`);
  return node.name;
}

export function primitivesIn(resource: ResourceModel): readonly PrimitiveModel[] {
  switch (resource.kind) {
    case 'primitive':
      return [resource];
    case 'group':
      return resource.members.flatMap(primitivesIn);
    case 'clone':
      return primitivesIn(resource.child);
  }
}

/** Returns the primitive with this name. A clone instance such as `db:1` resolves to `db`. */
export function primitiveNamed({ resources }: ClusterModel, text: string): PrimitiveModel {
  const id = baseName(text);
  const primitive = resources.flatMap(primitivesIn).find((each) => each.id === text || each.id === id);
  if (!primitive) throw new ProgramFailure(PROGRAM_EXIT.noSuch, `there is no resource ${text}`);
  return primitive;
}

export const baseName = (instance: string): string => instance.replace(/:\d+$/, '');
