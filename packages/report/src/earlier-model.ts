/** Migrates the scheduler's input in a report of 1.0.0-rc.4, which has all settings as meta attributes. */
import { type ClusterModel, type Condition, type ResourceModel, settingsIn } from '@nyx/scheduler';

type Meta = Readonly<Record<string, string>>;
type ConditionalMeta = readonly { readonly condition: Condition; readonly meta: Meta }[];

interface EarlierResource extends Pick<ResourceModel, 'kind' | 'id'> {
  readonly meta: Meta;
  readonly conditionalMeta?: ConditionalMeta;
  readonly members?: readonly EarlierResource[];
  readonly child?: EarlierResource;
}

interface EarlierModel extends Omit<ClusterModel, 'resources' | 'resourceDefaults' | 'conditionalDefaults'> {
  readonly resources: readonly EarlierResource[];
  readonly resourceDefaults?: Meta;
  readonly conditionalDefaults?: ConditionalMeta;
}

const conditionalSettings = (entries: ConditionalMeta) =>
  entries.map(({ condition, meta }) => ({ condition, settings: settingsIn(meta) }));

const migratedResource = ({ meta, conditionalMeta, members, child, ...same }: EarlierResource): ResourceModel =>
  ({
    ...same,
    // In that release, a constraint could promote an instance without a score from its agent.
    settings: { ...settingsIn(meta), ...(meta.promotable === 'true' && { hasPromotionScores: false }) },
    ...(conditionalMeta && { conditionalSettings: conditionalSettings(conditionalMeta) }),
    ...(members && { members: members.map(migratedResource) }),
    ...(child && { child: migratedResource(child) }),
  }) as ResourceModel;

export const migratedModel = ({
  resources,
  resourceDefaults = {},
  conditionalDefaults,
  ...same
}: EarlierModel): ClusterModel => ({
  ...same,
  resources: resources.map(migratedResource),
  resourceDefaults: settingsIn(resourceDefaults),
  ...(conditionalDefaults && { conditionalDefaults: conditionalSettings(conditionalDefaults) }),
});
