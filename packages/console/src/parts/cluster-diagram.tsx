/** The cluster diagram: the nodes with their links and resources, and below them the resources that are not running. */
import type { StatusView } from '@nyx/crm/contract';
import type { ComponentChildren } from 'preact';
import { useRef } from 'preact/hooks';
import { Host, Nowhere } from './host.tsx';
import { LinkLines } from './link-lines.tsx';
import { useMoving } from './moving.ts';

interface StageProperties {
  readonly status: StatusView;
  /** Returns extra content for the footer of a node's card. */
  readonly footOf?: (node: string) => ComponentChildren;
}

function Nodes({ status, footOf }: StageProperties) {
  const stage = useRef<HTMLDivElement>(null);
  useMoving(stage);
  const { nodes } = status;
  const [first, second] = nodes;
  if (nodes.length !== 2 || !first || !second) {
    return (
      <div class="stage" ref={stage}>
        {nodes.map((node) => (
          <div class="node-slot" key={node.name}>
            <Host status={status} node={node}>
              {footOf?.(node.name)}
            </Host>
            {node.links.length === 0 ? null : <LinkLines node={node} />}
          </div>
        ))}
      </div>
    );
  }
  return (
    <div class="stage" ref={stage} data-nodes="two">
      <Host status={status} node={first}>
        {footOf?.(first.name)}
      </Host>
      <LinkLines node={first.links.length > 0 ? first : second} />
      <Host status={status} node={second}>
        {footOf?.(second.name)}
      </Host>
    </div>
  );
}

export const ClusterDiagram = (properties: StageProperties) => (
  <>
    <Nodes {...properties} />
    <Nowhere status={properties.status} />
  </>
);
