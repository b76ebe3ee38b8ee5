/** The nodes as they are connected, with what runs on them. What moves is seen moving. Below them what runs nowhere. */
import type { StatusView } from '@nyx/crm/contract';
import { useRef } from 'preact/hooks';
import { Host, Nowhere } from './host.tsx';
import { useMoving } from './moving.ts';
import { Wires } from './wires.tsx';

function Nodes({ status }: { readonly status: StatusView }) {
  const stage = useRef<HTMLDivElement>(null);
  useMoving(stage);
  const { nodes } = status;
  const [first, second] = nodes;
  if (nodes.length !== 2 || !first || !second) {
    return (
      <div class="stage" ref={stage}>
        {nodes.map((node) => (
          <div class="seat" key={node.name}>
            <Host status={status} node={node} />
            {node.links.length === 0 ? null : <Wires node={node} />}
          </div>
        ))}
      </div>
    );
  }
  return (
    <div class="stage" ref={stage} data-nodes="two">
      <Host status={status} node={first} />
      <Wires node={first.links.length > 0 ? first : second} />
      <Host status={status} node={second} />
    </div>
  );
}

export const Stage = ({ status }: { readonly status: StatusView }) => (
  <>
    <Nodes status={status} />
    <Nowhere status={status} />
  </>
);
