/**
 * The *thing* that a resource manages on a host: a volume, a mount, an address or a process. Agents and checkers go by the
 * thing, because a host knows nothing of resource names. A thing is called after the resource's first name.
 */

const SUFFIX = '-renamed';

/** Returns another name for a resource, under which it manages the same thing. */
export const renamed = (resource: string): string => `${resource}${SUFFIX}`;

/** Returns the thing that a resource, or an instance of a unique clone, manages. */
export const thingOf = (resource: string): string => resource.replace(SUFFIX, '');

/** A set of things, which takes any name of a resource for its thing. */
export class Things extends Set<string> {
  override has(resource: string): boolean {
    return super.has(thingOf(resource));
  }

  override add(resource: string): this {
    return super.add(thingOf(resource));
  }

  override delete(resource: string): boolean {
    return super.delete(thingOf(resource));
  }
}
