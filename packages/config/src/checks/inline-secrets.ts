/** Checks for secrets that are written in the configuration, and for the placeholder that hides them. */
import { hasSecret, REDACTED, t } from '@nyx/foundation';
import type { Path } from '../document/places.ts';
import { isFreeText } from '../document/redactor.ts';
import { type CheckContext, pathName } from './check-context.ts';

function visitTexts(value: unknown, path: Path, visit: (text: string, path: Path) => void): void {
  if (typeof value === 'string') visit(value, path);
  if (typeof value !== 'object' || value === null) return;
  for (const [key, each] of Array.isArray(value) ? value.entries() : Object.entries(value))
    visitTexts(each, [...path, key], visit);
}

/** Warns about each inline secret, and keeps its lines out of all messages, because warnings are logged. */
export function checkInlineSecrets({ document, places, problems }: CheckContext): void {
  visitTexts(document, [], (text, path) => {
    const name = String(path.at(-1));
    if (!isFreeText(path) || !hasSecret(name, text)) return;
    const acceptsReference =
      path.at(-2) === 'parameters' || path.at(-3) === 'parameters-on' || ['webhook', 'proxy'].includes(name);
    problems.conceal(places.value(path));
    if (problems.hasProblemAt(places.value(path))) return;
    problems.report(places.value(path), {
      severity: 'warning',
      code: 'NYX_CONFIG_OPEN_PASSWORD',
      message: t`${pathName(path)} contains a secret in plain text, which stays in the configuration history`,
      remedy: acceptsReference
        ? t`Write \`${name}: { secret: NAME }\`, and store the whole value with \`nyxctl secret set NAME\`.`
        : t`Move the secret to a setting that accepts \`{ secret: NAME }\`, such as an agent parameter.`,
    });
  });
}

/** Rejects a redacted copy of a configuration, which would replace working passwords with the placeholder. */
export function checkPlaceholders({ document, places, problems }: CheckContext): void {
  visitTexts(document, [], (text, path) => {
    if (!text.includes(REDACTED)) return;
    problems.conceal(places.value(path));
    problems.report(places.value(path), {
      code: 'NYX_CONFIG_REDACTED',
      message: t`${pathName(path)} contains the placeholder ${REDACTED} instead of its real value`,
      remedy: t`Start from the output of \`nyxctl config show\`, run by an administrator, or enter the real value.`,
    });
  });
}
