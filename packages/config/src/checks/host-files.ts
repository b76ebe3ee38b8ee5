/** Checks the files on this host that the configuration refers to: the cluster key and the secrets. */
import { restrictAccess, t } from '@nyx/foundation';
import type { Path } from '../document/places.ts';
import { quoted } from '../document/text-forms.ts';
import { SECRETS_DIRECTORY, writeSecret } from '../document/validation-environment.ts';
import { DEFAULT_KEY_FILE } from '../model/defaults.ts';
import type { PartialDocument } from '../schema/document-schema.ts';
import { type CheckContext, type LocalNeeds, readEntriesOf } from './check-context.ts';
import { readPrimitives } from './found-resources.ts';

/** The size of a raw cipher key. A file that stores the key as text is longer. */
const KEY_BYTES_MIN = 32;

export function checkHostFiles(context: CheckContext, needs: LocalNeeds): void {
  if (!context.surroundings.files) return;
  checkKey(context);
  const seen = new Set<string>();
  for (const [path, name] of secretUses(context.document)) {
    if (!needs.secrets(path)) continue;
    if (!seen.has(name)) checkSecret(context, path, name);
    seen.add(name);
  }
}

function checkKey({ document, places, problems, surroundings }: CheckContext): void {
  const path = document['key-file'] ?? DEFAULT_KEY_FILE;
  const facts = surroundings.files?.inspect(path) ?? null;
  const place = places.value(['key-file']);
  const remedy = t`Copy ${path} from another node. If this is a new cluster, first run on one node: [[nyxctl key generate]]`;
  if (facts === null || facts.kind !== 'file') {
    problems.report(place, {
      code: 'NYX_CONFIG_KEY_FILE_MISSING',
      message:
        facts === null ? t`the key file ${quoted(path)} does not exist` : t`the key file ${quoted(path)} is not a file`,
      remedy,
    });
    return;
  }
  if (facts.exposure === 'readable') {
    problems.report(place, {
      severity: 'warning',
      code: 'NYX_CONFIG_KEY_FILE_EXPOSED',
      message: t`users other than root can read the key file ${quoted(path)}`,
      remedy: t`Run \`chmod 0600 ${path}\`, and if other users may have read the key, replace it once nyxd runs: [[nyxctl key rotate]]`,
      command: `chmod 0600 ${path}`,
    });
  } else if (facts.exposure === 'writable') {
    problems.report(place, {
      code: 'NYX_CONFIG_KEY_FILE_WRITABLE',
      message: t`users other than root can change the key file ${quoted(path)}`,
      remedy: t`Run \`${restrictAccess(path)}\`, and compare the file with that of another node. Once nyxd runs, replace the key: [[nyxctl key rotate]]`,
      command: restrictAccess(path),
    });
  }
  if (facts.sizeBytes < KEY_BYTES_MIN) {
    problems.report(place, {
      code: 'NYX_CONFIG_KEY_FILE_SHORT',
      message: t`the key file ${quoted(path)} is too short (${facts.sizeBytes} bytes)`,
      allowed: t`at least ${KEY_BYTES_MIN} bytes`,
      remedy,
    });
  }
}

/** Returns every secret that the configuration refers to, with the path of the reference. */
export function secretUses(document: PartialDocument): readonly (readonly [Path, string])[] {
  const devices = document.fencing === 'unfenced' ? [] : readEntriesOf(document.fencing);
  const values: (readonly [Path, unknown])[] = [
    ...devices.flatMap(([id, device]) => parametersAt(['fencing', id], device.parameters)),
    [['witness', 'credentials'], document.witness?.credentials],
    ...readPrimitives(document).flatMap(({ path, primitive }) => [
      ...parametersAt(path, primitive.parameters),
      ...readEntriesOf(primitive['parameters-on']).flatMap(([node, parameters]) =>
        parametersAt([...path, 'parameters-on', node], parameters, []),
      ),
    ]),
    ...readEntriesOf(document.alerts).flatMap(([id, alert]) => [
      [['alerts', id, 'webhook'], alert.webhook] as const,
      [['alerts', id, 'proxy'], alert.proxy] as const,
      ...parametersAt(['alerts', id], alert.parameters),
    ]),
  ];
  return values.flatMap(([path, value]) => {
    if (typeof value !== 'object' || value === null || !('secret' in value)) return [];
    return typeof value.secret === 'string' ? [[[...path, 'secret'], value.secret] as const] : [];
  });
}

const parametersAt = (
  path: Path,
  parameters: Readonly<Record<string, unknown>> = {},
  key: Path = ['parameters'],
): readonly (readonly [Path, unknown])[] =>
  Object.entries(parameters).map(([name, value]) => [[...path, ...key, name], value] as const);

function checkSecret({ places, problems, surroundings }: CheckContext, path: Path, name: string): void {
  const file = `${SECRETS_DIRECTORY}/${name}`;
  const facts = surroundings.files?.inspect(file) ?? null;
  if (facts === null || facts.kind !== 'file') {
    problems.report(places.value(path), {
      code: 'NYX_CONFIG_SECRET_MISSING',
      message:
        facts === null
          ? t`the secret ${quoted(name)} is missing: ${quoted(file)} does not exist`
          : t`the secret ${quoted(name)} is missing: ${quoted(file)} is not a regular file`,
      remedy: t`Run \`${writeSecret(name)}\`. If no cluster is running yet, write the value to that file, with mode 0600.`,
      command: writeSecret(name),
    });
  } else if (facts.exposure === 'readable') {
    problems.report(places.value(path), {
      severity: 'warning',
      code: 'NYX_CONFIG_SECRET_EXPOSED',
      message: t`users other than root can read the file ${quoted(file)} of the secret ${quoted(name)}`,
      remedy: t`Run \`chmod 0600 ${file}\`, and change the secret if other users may have read it.`,
      command: `chmod 0600 ${file}`,
    });
  } else if (facts.exposure === 'writable') {
    problems.report(places.value(path), {
      code: 'NYX_CONFIG_SECRET_WRITABLE',
      message: t`users other than root can change the file ${quoted(file)} of the secret ${quoted(name)}`,
      remedy: t`Check the file's content, then run \`${restrictAccess(file)}\`.`,
      command: restrictAccess(file),
    });
  }
}
