/** The nodes and resources generated so far, which the constraint and status generators refer to. */
import type { Draw } from './draw.ts';
import { type Element, element } from './element.ts';

export type NodeState = 'online' | 'offline' | 'unclean' | 'pending' | 'joining' | 'unseen';

export interface GeneratedNode {
  readonly id: string;
  readonly name: string;
  readonly state: NodeState;
  /** Transient attributes, filled in during generation. */
  readonly transient: Map<string, string>;
}

export interface GeneratedMonitor {
  readonly intervalMs: number;
  readonly timeoutMs: number;
  readonly role?: string;
}

export interface GeneratedPrimitive {
  readonly id: string;
  readonly agent: { readonly class: string; readonly provider?: string; readonly type: string };
  readonly parameters: Readonly<Record<string, string>>;
  /** The recurring monitors of the primitive. */
  readonly monitors: readonly GeneratedMonitor[];
  readonly migratable: boolean;
}

export interface GeneratedClone {
  readonly unique: boolean;
  readonly promotable: boolean;
  readonly max: number;
}

/** A top-level resource. */
export interface GeneratedResource {
  readonly id: string;
  readonly kind: 'primitive' | 'group' | 'clone';
  readonly members: readonly GeneratedPrimitive[];
  readonly clone?: GeneratedClone;
  readonly element: Element;
}

export interface Layout {
  readonly draw: Draw;
  readonly nowSeconds: number;
  readonly nodes: readonly GeneratedNode[];
  readonly resources: GeneratedResource[];
  readonly fencing: boolean;
  /** The default operation timeout. */
  readonly timeoutMs: number;
}

/**
 * Returns a list with one `kind` element that contains `values` as nvpairs, or an empty list if there are no values.
 */
export function pairs(draw: Draw, kind: string, values: Readonly<Record<string, string>>): readonly Element[] {
  const entries = Object.entries(values);
  if (entries.length === 0) return [];
  const nvpairs = entries.map(([name, value]) => element('nvpair', { id: draw.id('nv'), name, value }));
  return [element(kind, { id: draw.id(kind) }, nvpairs)];
}
