/** Finds the settings of resources that the import keeps, although they can prevent a failover or cause an outage. */
import {
  type ClusterConfiguration,
  constraintsToAdd,
  constraintsToWrite,
  missingTies,
  type PlacedPrimitive,
  placedPrimitives,
} from '@nyx/config';
import { listedInFull, marked } from '@nyx/foundation';
import { type ClusterModel, isLeftByMove } from '@nyx/scheduler';
import { flagOf } from './convert-resources.ts';
import type { Risk } from './risks.ts';

interface RecipeWarning {
  /** The page in `docs/guides/recipes` that has the warning. */
  readonly recipe: string;
  /** The agent's name within `ocf:heartbeat`. */
  readonly type: string;
  /** A parameter that is not set is empty. */
  readonly applies: (parameter: (name: string) => string, placed: PlacedPrimitive) => boolean;
  readonly danger: string;
  readonly fix: string;
}

const RECIPE_WARNINGS: readonly RecipeWarning[] = [
  {
    recipe: 'nfs',
    type: 'nfsserver',
    applies: (parameter) => parameter('nfs_shared_infodir') !== '',
    danger: 'on Debian 12, nfs_shared_infodir can fail the stop and get the host fenced',
    fix: 'Use systemd:nfs-server',
  },
  {
    recipe: 'redis',
    type: 'redis',
    applies: (parameter, { clone }) => Boolean(clone?.promotion) && !flagOf(parameter('wait_last_known_master'), false),
    danger: 'without wait_last_known_master, a stale replica can be promoted',
    fix: 'Use the agent ocf:nyx:redis',
  },
  {
    recipe: 'mariadb',
    type: 'mariadb',
    applies: (parameter, { clone }) =>
      Boolean(clone?.promotion) && (parameter('binary') === '' || parameter('client_binary') === ''),
    danger: 'the agent alone can lose commits in a failover',
    fix: 'Use the agent ocf:nyx:mariadb',
  },
  {
    recipe: 'postgresql',
    type: 'pgsqlms',
    applies: () => true,
    danger: 'PAF cannot stop a crashed former primary, so its host can be fenced after each boot',
    fix: 'Use the agent ocf:nyx:pgsqlms',
  },
  {
    recipe: 'docker',
    type: 'docker',
    applies: (parameter) => /--restart[= ]+(?!no\b)\S/.test(parameter('run_opts')),
    danger: 'with --restart, Docker starts a second container when a failed host returns',
    fix: 'Remove it from run_opts',
  },
  {
    recipe: 'docker',
    type: 'docker',
    applies: (parameter) => /(^|\s)(-v|--volume)[= ]+\//.test(parameter('run_opts')),
    danger: '--volume creates an empty directory if the data is missing',
    fix: 'Use --mount',
  },
  {
    recipe: 'docker',
    type: 'docker',
    applies: (parameter) => /(^|\/)[^/:]+(:latest)?$/.test(parameter('image')),
    danger: 'the tag latest can be a different image on each node',
    fix: 'Name a version',
  },
  {
    recipe: 'scheduled-job',
    type: 'symlink',
    applies: (parameter) => parameter('link').startsWith('/etc/cron'),
    danger: 'a link for cron survives a power cut, so the jobs can run on two hosts',
    fix: 'Use a timer',
  },
  {
    recipe: 'apache',
    type: 'apache',
    applies: () => true,
    danger: "with this agent, Debian's log rotation does not reload Apache",
    fix: 'Use systemd:apache2',
  },
];

/** `isBeside`: a handover will import the configuration again, so a change in Pacemaker still reaches Nyx. */
export const resourceRisks = (
  model: ClusterModel,
  configuration: ClusterConfiguration,
  isBeside: boolean,
): readonly Risk[] => [
  ...tieRisks(configuration, isBeside),
  ...unmonitoredResources(configuration, isBeside),
  ...leftoverMoves(model, isBeside),
  ...unmonitoredPromotions(configuration),
  ...RECIPE_WARNINGS.flatMap((warning) => recipeRisks(configuration, warning)),
];

const tieRisks = (configuration: ClusterConfiguration, isBeside: boolean): readonly Risk[] =>
  missingTies(configuration).map((tie) => ({
    kind: tie.code === 'NYX_CONFIG_DRBD_CONSTRAINTS' ? 'drbd-constraints' : 'missing-constraint',
    message: `${tie.problem}.`,
    remedy: isBeside ? `Wait for the handover. ${constraintsToAdd(tie)}` : constraintsToWrite(tie),
  }));

function leftoverMoves({ constraints }: ClusterModel, isBeside: boolean): readonly Risk[] {
  const ids = constraints.locations.map(({ id }) => id).filter(isLeftByMove);
  if (ids.length === 0) return [];
  const message = `A Pacemaker move or ban left ${listedInFull(ids)} behind, which can prevent a move or failover.`;
  const remedy = isBeside
    ? marked`If that is not intended and the resource may move now, run before the handover: [[pcs constraint remove ${ids.join(' ')}]]`
    : 'If that is not intended, delete each constraint from nyx.yaml whose comment has such a name.';
  return [{ kind: 'leftover-move', message, remedy }];
}

function unmonitoredResources(configuration: ClusterConfiguration, isBeside: boolean): readonly Risk[] {
  const ids = placedPrimitives(configuration).flatMap(({ primitive: { id, operations } }) =>
    operations.monitors?.length === 0 ? id : [],
  );
  if (ids.length === 0) return [];
  const message = `No monitor would notice a failure of ${listedInFull(ids)}.`;
  const remedy = isBeside
    ? marked`Add a monitor in Pacemaker before the handover: [[pcs resource op add RESOURCE monitor interval=10s]]`
    : "Remove `monitor: []` from nyx.yaml to use the agent's recommended monitors.";
  return [{ kind: 'unmonitored', message, remedy }];
}

function unmonitoredPromotions(configuration: ClusterConfiguration): readonly Risk[] {
  const ids = placedPrimitives(configuration).flatMap(({ primitive: { id, operations }, clone }) =>
    clone?.promotion &&
    operations.monitors?.length !== 0 &&
    !operations.monitors?.some(({ role }) => role === 'Promoted')
      ? id
      : [],
  );
  if (ids.length === 0) return [];
  const message = `The promoted role of ${listedInFull(ids)} has no monitor to notice a failure.`;
  return [
    {
      kind: 'unmonitored-promotion',
      message,
      remedy: 'Add a monitor with the role Promoted and an interval of its own.',
    },
  ];
}

function recipeRisks(
  configuration: ClusterConfiguration,
  { recipe, type, applies, danger, fix }: RecipeWarning,
): readonly Risk[] {
  const ids = placedPrimitives(configuration).flatMap((placed) => {
    const { id, agent, parameters } = placed.primitive;
    const parameter = (name: string): string => {
      const value = parameters[name];
      return typeof value === 'string' ? value : '';
    };
    return agent === `ocf:heartbeat:${type}` && applies(parameter, placed) ? id : [];
  });
  if (ids.length === 0) return [];
  return [
    {
      kind: 'recipe',
      message: `${listedInFull(ids)}: ${danger}.`,
      remedy: `${fix}, as in docs/guides/recipes/${recipe}.md.`,
    },
  ];
}
