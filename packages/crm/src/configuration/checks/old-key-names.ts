/** Reports configuration keys that are written under their old names. */
import { t } from '@nyx/foundation';
import { oldKeysIn } from '../renamed-keys.ts';
import { type CheckContext, pathName } from './check-context.ts';

/**
 * Reports keys that are written under their former names. This is an error if the new document introduces the old name,
 * but only a warning if the stored document already had it. Otherwise `nyxctl edit`, `resource set`, `config restore`
 * and `join` would fail on an upgraded cluster.
 */
export function checkOldKeyNames({ spellings, places, problems, surroundings }: CheckContext): void {
  const { storedDocument } = surroundings;
  for (const key of spellings.withOldName) {
    const { section, oldName, newName } = key;
    const isIntroduced = storedDocument !== undefined && !oldKeysIn(storedDocument).includes(key);
    problems.report(places.key([section, newName]), {
      severity: isIntroduced ? 'error' : 'warning',
      code: 'NYX_CONFIG_UNKNOWN_KEY',
      message: t`the key ${pathName([section, oldName])} was renamed to ${pathName([section, newName])}`,
      remedy: isIntroduced
        ? t`Write \`${newName}\` instead.`
        : t`The old key name still works here. Change it to \`${newName}\` after all nodes have been upgraded.`,
    });
  }
}
