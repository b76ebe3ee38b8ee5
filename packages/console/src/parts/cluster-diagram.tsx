/**
 * Shows where everything runs. A small cluster is a diagram of its nodes with their links and resources. A large one is
 * a table of services next to a list of nodes.
 */
import type { StatusView } from '@nyx/contract';
import type { ComponentChildren, RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { CompactHost, Host } from './host.tsx';
import { LinkLines, WitnessMark } from './link-lines.tsx';
import { Nowhere } from './resource-chains.tsx';
import { ServiceTable } from './service-table.tsx';

/** The most that fits a laptop's screen as a diagram, in which every card has a row for every resource. */
const DIAGRAM_MAX = { nodes: 3, resources: 8 };

export const fitsDiagram = ({ nodes, resources }: StatusView): boolean =>
  nodes.length <= DIAGRAM_MAX.nodes && resources.length <= DIAGRAM_MAX.resources;

interface StageProperties {
  readonly status: StatusView;
  /** Returns extra content for the footer of a node's card. */
  readonly footOf?: (node: string) => ComponentChildren;
  /** Buttons that apply to the services as a whole. */
  readonly tools?: ComponentChildren;
}

function Diagram({ status, footOf, tools }: StageProperties) {
  const stage = useRef<HTMLDivElement>(null);
  useMoving(stage);
  const { nodes } = status;
  const [first, ...others] = nodes.map((node) => (
    <Host key={node.name} status={status} node={node}>
      {footOf?.(node.name)}
    </Host>
  ));
  return (
    <>
      <div class="stage" ref={stage} data-nodes={nodes.length}>
        {first}
        {nodes.length === 2 ? (
          <div class="interconnect">
            <WitnessMark status={status} />
            <LinkLines links={nodes.flatMap(({ links }) => links)} />
          </div>
        ) : null}
        {others}
      </div>
      <Nowhere status={status} />
      {tools}
    </>
  );
}

export function ClusterDiagram(properties: StageProperties) {
  const { status, footOf, tools } = properties;
  if (fitsDiagram(status)) return <Diagram {...properties} />;
  return (
    <div class="inventory">
      <ServiceTable status={status} tools={tools} />
      <div class="node-list">
        {status.nodes.map((node) => (
          <CompactHost key={node.name} status={status} node={node}>
            {footOf?.(node.name)}
          </CompactHost>
        ))}
        <WitnessMark status={status} />
      </div>
    </div>
  );
}

const TRAVEL = { duration: 520, easing: 'cubic-bezier(0.2, 0.7, 0.2, 1)' };

/** Animates the `data-moves` elements under `root` whose position has changed since the previous render. */
function useMoving(root: RefObject<HTMLElement | null>): void {
  const places = useRef(new Map<string, DOMRect>());
  useLayoutEffect(() => {
    const next = new Map<string, DOMRect>();
    const isCalm = matchMedia('(prefers-reduced-motion: reduce)').matches;
    for (const element of root.current?.querySelectorAll<HTMLElement>('[data-moves]') ?? []) {
      const name = element.dataset.moves ?? '';
      const now = element.getBoundingClientRect();
      const before = places.current.get(name);
      next.set(name, now);
      if (isCalm || !before || Math.abs(before.x - now.x) < 40) continue;
      const from = `translate(${before.x - now.x}px, ${before.y - now.y}px)`;
      element.animate(
        [
          { transform: from, zIndex: 2 },
          { transform: 'none', zIndex: 2 },
        ],
        TRAVEL,
      );
    }
    places.current = next;
  });
}
