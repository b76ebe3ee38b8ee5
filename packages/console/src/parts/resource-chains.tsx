/** The resources in the diagram of a small cluster: those on a node's card, and those that are not running. */
import type { NodeStatus, ResourceStatus, StatusView } from '@nyx/contract';
import { failCountOn, presencesOf } from '../model/placement.ts';
import { panelAddress } from '../place.ts';
import { texts } from '../texts/index.ts';
import { Icon, iconOf } from './icon.tsx';
import { displayPresence, FailCountBadge } from './presence.tsx';

interface StepProperties {
  readonly status: StatusView;
  readonly resource: ResourceStatus;
  readonly node: string | null;
}

const presenceOn = ({ status, resource, node }: StepProperties) =>
  presencesOf(status, resource).find((each) => each.node === node);

/** A resource on a node, or a placeholder if it is not there. */
function Step({ status, resource, node }: StepProperties) {
  const presence = presenceOn({ status, resource, node });
  const count = failCountOn(resource, node);
  const label = (
    <>
      <Icon name={iconOf(resource.agent)} />
      <span class="name">{resource.id}</span>
      <FailCountBadge count={count} />
    </>
  );
  if (!presence) {
    return (
      <li class="place" aria-hidden={count === 0}>
        {label}
      </li>
    );
  }
  const { tone, words, replica } = displayPresence(status, resource, presence);
  const isPlain = presence.state === 'started' && presence.role === 'Started';
  return (
    <li data-tone={tone} data-moves={resource.instances === null && node === resource.node ? resource.id : undefined}>
      <a href={panelAddress('resource', resource.id)}>
        {label}
        {isPlain ? null : <span class="remark">{words}</span>}
        {replica}
      </a>
    </li>
  );
}

/** Lists the resources that are not running on any node, so that the operator can still select and start them. */
export function Nowhere({ status }: { readonly status: StatusView }) {
  const nowhere = status.resources.filter((resource) => presenceOn({ status, resource, node: null }));
  return nowhere.length === 0 ? null : (
    <section class="nowhere chain">
      <h3>{texts().node.nowhere}</h3>
      <ol>
        {nowhere.map((resource) => (
          <Step key={resource.id} status={status} resource={resource} node={null} />
        ))}
      </ol>
    </section>
  );
}

/** Draws every group, and every resource outside a group, for the card of one node. */
export const Chains = ({ status, node: { name: node } }: { readonly status: StatusView; readonly node: NodeStatus }) =>
  [...Map.groupBy(status.resources, ({ id, group }) => group ?? id)].map(([id, members]) => {
    const isElsewhere = !members.some((resource) => presenceOn({ status, resource, node }));
    const isNext = status.services.some((each) => each.id === id && each.takeoverNode === node);
    const note = isElsewhere ? <small>{texts().node[isNext ? 'takesOver' : 'notHere']}</small> : null;
    const isGroup = members[0]?.group === id;
    return (
      <section key={id} class="chain" data-folds={isGroup && isElsewhere}>
        {isGroup ? (
          <h3>
            <a href={panelAddress('resource', id)}>{id}</a>
            {note}
          </h3>
        ) : null}
        <ol>
          {members.map((member) => (
            <Step key={member.id} status={status} resource={member} node={node} />
          ))}
        </ol>
      </section>
    );
  });
