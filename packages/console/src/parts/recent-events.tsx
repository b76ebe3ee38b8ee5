/** The latest incidents of the cluster, a node or a resource. Later changes do not push a recent failure off the list. */
import { minuteMs } from '../live.ts';
import { texts } from '../texts/index.ts';
import { IncidentCard, useIncidents } from './incident-card.tsx';

const RECENT_MS = 86_400_000;

export function RecentEvents({ resource, node }: { readonly resource?: string; readonly node?: string }) {
  const latest = useIncidents({ resource, node, limit: 3 });
  const problems = useIncidents({ resource, node, limit: 3, only: 'problems' }) ?? [];
  if (!latest?.length) return <p class="muted">{latest ? texts().incident.empty : texts().page.loading}</p>;
  const earlier = problems.filter(
    ({ id, ongoing, cause }) =>
      !latest.some((each) => each.id === id) && (ongoing || minuteMs.value - Date.parse(cause.lastAt) < RECENT_MS),
  );
  return (
    <div class="incidents">
      {[...latest, ...earlier].map((incident) => (
        <IncidentCard key={incident.id} incident={incident} />
      ))}
    </div>
  );
}
