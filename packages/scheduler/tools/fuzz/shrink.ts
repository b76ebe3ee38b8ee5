/** Reduces a CIB to a minimal one that still reproduces a failure. */
import { copyOf, type Element, write } from './element.ts';

const ATTEMPTS_MAX = 600;
/** The elements that every CIB requires. */
const KEPT = new Set(['cib', 'configuration', 'crm_config', 'nodes', 'resources', 'constraints', 'status']);

/**
 * Removes elements until no single element can be removed without making `holds` false, or `ATTEMPTS_MAX` candidates
 * have been tried. Starts by removing half of the elements at a time, so that large CIBs shrink quickly.
 */
export async function shrink(root: Element, holds: (root: Element, cib: string) => Promise<boolean>): Promise<Element> {
  let best = root;
  let attempts = 0;
  const accept = async (candidate: Element): Promise<boolean> => {
    attempts += 1;
    if (!(await holds(candidate, write(candidate)))) return false;
    best = candidate;
    return true;
  };
  for (let again = true; again && attempts < ATTEMPTS_MAX;) {
    again = false;
    for (let size = Math.max(1, paths(best).length >> 1); size >= 1 && attempts < ATTEMPTS_MAX; size >>= 1) {
      for (let start = 0; start < paths(best).length && attempts < ATTEMPTS_MAX;) {
        const candidate = without(best, paths(best).slice(start, start + size));
        if (await accept(candidate)) again = true;
        else start += size;
      }
    }
  }
  return best;
}

type Path = readonly number[];

/** Returns the paths of all removable elements, in document order. */
function paths(root: Element, path: Path = []): Path[] {
  return root.children.flatMap((child, place) => {
    const here = [...path, place];
    return [...(KEPT.has(child.name) ? [] : [here]), ...paths(child, here)];
  });
}

function without(root: Element, gone: readonly Path[]): Element {
  const copy = copyOf(root);
  const doomed = new Set<Element>();
  for (const path of gone) {
    let at: Element | undefined = copy;
    for (const place of path) at = at?.children[place];
    if (at) doomed.add(at);
  }
  const prune = (element: Element): void => {
    element.children = element.children.filter((child) => !doomed.has(child));
    element.children.forEach(prune);
  };
  prune(copy);
  return copy;
}
