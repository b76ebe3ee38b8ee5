/** Validates clones: each wraps exactly one primitive or group, and its instance counts are consistent. */
import { t } from '@nyx/foundation';
import type { Path } from '../document/places.ts';
import { type CheckContext, pathName } from './check-context.ts';
import { type PartialClone, readPrimitives } from './found-resources.ts';
import { checkTargetRole } from './roles.ts';

export function checkClone(context: CheckContext, path: Path, clone: PartialClone): void {
  checkCopied(context, path);
  checkMigration(context, path, clone);
  const key = 'promotable' in clone ? 'promotable' : 'clone';
  if (key === 'clone') checkTargetRole(context, path, clone);
  const settings = 'promotable' in clone ? clone.promotable : 'clone' in clone ? clone.clone : undefined;
  if (!settings) return;
  const { places, problems } = context;
  const place = [...path, key];
  const perNode = settings['per-node'] ?? 1;
  if (perNode > 1 && settings.unique === false) {
    problems.report(places.value([...place, 'unique']), {
      code: 'NYX_CONFIG_WRONG_VALUE',
      message: t`${pathName(path)} runs ${perNode} instances per node, so its instances must be unique`,
      allowed: t`\`unique: true\`, or one instance per node`,
      remedy: t`Remove \`unique\` or \`per-node\`.`,
    });
  }
  const promotion = 'promoted' in settings || 'promoted-per-node' in settings ? settings : {};
  const { promoted, 'promoted-per-node': promotedPerNode } = promotion as {
    readonly promoted?: number;
    readonly 'promoted-per-node'?: number;
  };
  const most = settings.instances ?? Number.MAX_SAFE_INTEGER;
  checkAtMost(context, [...place, 'minimum'], settings.minimum, most);
  checkAtMost(context, [...place, 'promoted'], promoted, most);
  checkAtMost(context, [...place, 'promoted-per-node'], promotedPerNode, perNode);
}

function checkMigration({ places, problems }: CheckContext, path: Path, clone: PartialClone): void {
  const primitives = readPrimitives({ resources: { [String(path[1])]: clone } });
  for (const owner of [path, ...primitives.map((each) => each.path)]) {
    const setting = [...owner, 'live-migration'];
    if (!places.has(setting)) continue;
    problems.report(places.key(setting), {
      severity: 'warning',
      code: 'NYX_CONFIG_WITHOUT_EFFECT',
      message: t`the instances of a clone are stopped and restarted to move them, never live-migrated`,
      remedy: t`Remove \`live-migration\`.`,
    });
  }
}

function checkAtMost({ places, problems }: CheckContext, path: Path, value: number | undefined, most: number): void {
  if (value === undefined || value <= most) return;
  problems.report(places.value(path), {
    code: 'NYX_CONFIG_OUT_OF_RANGE',
    message: t`${pathName(path)} is ${value}, but the instance limit is ${most}`,
    allowed: t`at most ${most}`,
    remedy: t`Write a smaller number, or raise the clone's instance limit.`,
  });
}

function checkCopied({ places, problems }: CheckContext, path: Path): void {
  const has = (key: string): boolean => places.has([...path, key]);
  if (has('primitive') !== has('group')) return;
  const both = has('primitive');
  problems.report(both ? places.key([...path, 'group']) : places.key(path), {
    code: both ? 'NYX_CONFIG_WRONG_VALUE' : 'NYX_CONFIG_MISSING_KEY',
    message: both
      ? t`${pathName(path)} has both \`primitive\` and \`group\``
      : t`${pathName(path)} has neither \`primitive\` nor \`group\``,
    allowed: t`one of \`primitive\` and \`group\``,
    remedy: both ? t`Write two resources, or remove one key.` : t`Add the primitive or group to be cloned.`,
  });
}
