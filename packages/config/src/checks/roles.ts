/** Checks that only promotable resources use the roles and operations of promotion. */
import { t } from '@nyx/foundation';
import type { Path } from '../document/places.ts';
import { quoted } from '../document/text-forms.ts';
import { type CheckContext, pathName } from './check-context.ts';
import { type FoundPrimitive, monitorsOf } from './found-resources.ts';

/** Rejects promotion operations and role-specific monitors on a resource that is not promotable. */
export function checkRoles(context: CheckContext, found: FoundPrimitive): void {
  const { path, primitive, clone } = found;
  if (clone !== null && 'promotable' in clone) return;
  for (const { path: place, monitor } of monitorsOf(found)) {
    const { role = 'Started' } = monitor;
    if (role === 'Started' || role === 'Stopped') continue;
    reportRole(
      context,
      context.places.value([...place, 'role']),
      roleMessage(path, role),
      t`\`Started\` or \`Stopped\``,
    );
  }
  const { operations = {} } = primitive;
  for (const name of ['promote', 'demote', ...(clone === null ? ['notify'] : [])] as const) {
    if (operations[name as keyof typeof operations] === undefined) continue;
    const place = context.places.key([...path, 'operations', name]);
    const message =
      name === 'notify'
        ? t`${pathName(path)} is not a clone, so it cannot have the operation ${quoted(name)}`
        : t`${pathName(path)} is not promotable, so it cannot have the operation ${quoted(name)}`;
    reportRole(context, place, message, 'start, stop, monitor');
  }
  if (clone === null && path.length > 2) checkTargetRole(context, path, primitive);
}

export function checkTargetRole(
  context: CheckContext,
  path: Path,
  { 'target-role': role }: { readonly 'target-role'?: string | undefined },
): void {
  if (role !== 'Unpromoted') return;
  const place = context.places.value([...path, 'target-role']);
  reportRole(context, place, roleMessage(path, role), t`\`Started\` or \`Stopped\``);
}

const roleMessage = (path: Path, role: string): string =>
  t`${pathName(path)} is not promotable, so it cannot have the role ${quoted(role)}`;

function reportRole(
  { problems }: CheckContext,
  place: ReturnType<CheckContext['places']['value']>,
  message: string,
  allowed: string,
): void {
  problems.report(place, {
    code: 'NYX_CONFIG_WRONG_VALUE',
    message,
    allowed,
    remedy: t`Remove the role or operation, or make the resource \`promotable\`.`,
  });
}
