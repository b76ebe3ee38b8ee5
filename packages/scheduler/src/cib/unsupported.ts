/**
 * Refuses a CIB with a bundle, a remote node or a guest node. The scheduler has no rules for them, and a plan that
 * ignored them would look valid and be wrong.
 */
import { NyxError } from '@nyx/foundation';
import type { XmlElement } from './xml-tree.ts';

/** Throws `NYX_SCHEDULER_UNSUPPORTED`, with line and column, for the first such element at or below `element`. */
export function refuseUnsupported(element: XmlElement, parent?: XmlElement): void {
  const problem = problemOf(element, parent);
  if (problem !== null) {
    const { line, column, name } = element;
    throw new NyxError('NYX_SCHEDULER_UNSUPPORTED', `line ${line}, column ${column}: ${problem}`, {
      data: { line, column, element: name },
    });
  }
  for (const child of element.children) refuseUnsupported(child, element);
}

function problemOf({ name, attributes }: XmlElement, parent: XmlElement | undefined): string | null {
  const { id = '', type } = attributes;
  if (name === 'bundle') return `"${id}" is a bundle, which Nyx does not support`;
  // The agent identifies a connection in the configuration, and also in the history after it has been removed.
  const isConnection = attributes.class === 'ocf' && attributes.provider === 'pacemaker' && type === 'remote';
  if (isConnection || (name === 'node' && type === 'remote')) {
    return `"${id}" is a remote node, which Nyx does not support`;
  }
  if (parent?.name === 'meta_attributes' && attributes.name === 'remote-node') {
    return `"${attributes.value ?? ''}" is a guest node, which Nyx does not support`;
  }
  return null;
}
