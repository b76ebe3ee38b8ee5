/** Finds resources that look active on a host that returns after a power cut, so that the return restarts a healthy service. */
import { type ClusterConfiguration, placedPrimitives, stoppingBefore } from '@nyx/config';
import { joinSentences, listed, t } from '@nyx/foundation';
import type { FindingKind, Occurrence } from './finding-kind.ts';

/**
 * The agents whose whole state is one file, with the parameter that names it. Such a leftover cannot have harmed the active
 * instance. Without the parameter, the file is in `/run`.
 */
const STATE_FILES: Readonly<Record<string, string>> = {
  'ocf:heartbeat:symlink': 'link',
  'ocf:heartbeat:Dummy': 'state',
  'ocf:pacemaker:Dummy': 'state',
};

const CLEARED_AT_BOOT = ['/run', '/var/run', '/dev', '/tmp'];

function survivingStates(configuration: ClusterConfiguration): readonly Occurrence[] {
  const placed = placedPrimitives(configuration).filter(({ clone }) => clone === null);
  const mounted = placed.flatMap(({ primitive: { agent, parameters } }) =>
    agent === 'ocf:heartbeat:Filesystem' && typeof parameters.directory === 'string'
      ? parameters.directory.replace(/\/+$/, '')
      : [],
  );
  const gone = new Set([...CLEARED_AT_BOOT, ...mounted]);
  const files = new Map(
    placed.flatMap(({ primitive: { id, agent, parameters } }) => {
      const file = parameters[STATE_FILES[agent] ?? ''];
      if (typeof file !== 'string') return [];
      return [...file.matchAll(/\//g)].some(({ index }) => gone.has(file.slice(0, index)))
        ? []
        : [[String(id), file] as const];
    }),
  );
  return placed.flatMap(({ primitive: { id }, meta }) => {
    const file = files.get(id);
    if (file === undefined) return [];
    // Even with `stop-unexpected`, the scheduler restarts the resources that are ordered after this one.
    const later = stoppingBefore(configuration)(id).filter((each) => !files.has(each));
    const isSet = meta.multipleActive === 'stop-unexpected';
    if (isSet && later.length === 0) return [];
    const order = t`With stop-unexpected, later resources still restart. If ${listed(later)} can start without ${id}, order ${id} last. Otherwise put its file in /run.`;
    const setting = t`Let Nyx remove only the leftover: [[nyxctl resource set ${id} multiple-active=stop-unexpected]]`;
    return {
      nodes: [],
      message: t`${file} survives a power cut, so ${id} looks active on a host that returns, which disturbs ${listed(isSet ? later : [id, ...later])}`,
      remedy: joinSentences([...(later.length > 0 ? [order] : []), ...(isSet ? [] : [setting])]),
    };
  });
}

export const stateSurvivesBoot: FindingKind = {
  severity: 'warning',
  look: ({ configuration }) => (configuration && configuration.nodes.length > 1 ? survivingStates(configuration) : []),
};
