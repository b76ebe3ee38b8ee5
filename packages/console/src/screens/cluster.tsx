/** The Cluster screen: the verdict, where everything runs, further problems and recent incidents. */
import type { StatusView } from '@nyx/contract';
import { ACTS } from '../model/acts.ts';
import { hasMaintenance } from '../model/placement.ts';
import { mayNeedConfirmation } from '../model/witness.ts';
import { ActButton, StepButton } from '../parts/act-buttons.tsx';
import { ClusterDiagram } from '../parts/cluster-diagram.tsx';
import { AddButton } from '../parts/edit-buttons.tsx';
import { OtherViews } from '../parts/other-views.tsx';
import { ProblemLists } from '../parts/problems.tsx';
import { RecentEvents } from '../parts/recent-events.tsx';
import { VerdictBanner } from '../parts/verdict-banner.tsx';
import { linkTo } from '../place.ts';
import { texts } from '../texts/index.ts';

/** The one action on a node's card. The others are in its panel. */
function NodeAction({ status, name }: { readonly status: StatusView; readonly name: string }) {
  const node = status.nodes.find((each) => each.name === name);
  if (mayNeedConfirmation(status, name)) return <StepButton action={{ type: 'recover', resource: null, node: name }} />;
  if (hasMaintenance(status, name)) return <ActButton act={ACTS.maintenance(false, name, 'nodes')} />;
  if (node?.standby) return <ActButton act={ACTS.unstandby(name)} />;
  // The way out for an unfit node is the next step of its problem.
  return node?.state === 'online' && !node.unfit ? <ActButton act={ACTS.standby(name)} /> : null;
}

export function ClusterScreen({ status }: { readonly status: StatusView }) {
  const t = texts();
  const isPaused = hasMaintenance(status, null);
  return (
    <>
      <VerdictBanner status={status} />
      <ClusterDiagram
        status={status}
        footOf={(name) => <NodeAction status={status} name={name} />}
        tools={
          <div class="tools">
            <AddButton />
          </div>
        }
      />
      <OtherViews status={status} />
      <ProblemLists status={status} />

      <section class="latest">
        <header>
          <h2>{t.latest}</h2>
          <a href={linkTo('incidents')}>{t.allIncidents}</a>
        </header>
        <RecentEvents />
      </section>
      <div class="whole-cluster">
        <p>{t.wholeCluster.help}</p>
        <ActButton act={ACTS.maintenance(!isPaused, '', null)} words={t.wholeCluster[isPaused ? 'end' : 'begin']} />
      </div>
    </>
  );
}
