/** Validates `requires: quorum` and `nothing`, which let a resource start before a lost node is fenced. */
import { t } from '@nyx/foundation';
import type { Place } from '../document/document-text.ts';
import { toConfiguration } from '../document/to-configuration.ts';
import { type PlacedPrimitive, placedPrimitives } from '../model/effective-meta.ts';
import { unsafeRequirements, writtenRequirement } from '../model/requirements.ts';
import type { DocumentValue } from '../schema/document-schema.ts';
import type { CheckContext } from './check-context.ts';

/** Rejects a weak requirement on a resource that must never run twice. Runs only on a document without errors. */
export function checkRequirements(context: CheckContext): void {
  const { document, problems } = context;
  if (problems.hasErrors()) return;
  const configuration = toConfiguration(document as DocumentValue);
  const unsafe = unsafeRequirements(configuration);
  for (const { placed, problem } of unsafe) {
    problems.report(placeOf(context, placed), {
      code: 'NYX_CONFIG_UNSAFE_REQUIRES',
      message: problem,
      remedy: t`Remove \`requires\`, or write \`requires: fencing\` on ${placed.clone?.id ?? placed.primitive.id}.`,
    });
  }
  if (!configuration.fencing.enabled || !configuration.quorum.twoNode || configuration.witness) return;
  const waiting = placedPrimitives(configuration).find(
    (placed) =>
      writtenRequirement(configuration, placed) === 'quorum' && unsafe.every((each) => each.placed !== placed),
  );
  if (!waiting) return;
  problems.report(placeOf(context, waiting), {
    severity: 'warning',
    code: 'NYX_CONFIG_WITHOUT_EFFECT',
    message: t`\`requires: quorum\` still waits for fencing, because with \`two-node\` both sides of a partition have quorum`,
    remedy: t`Add a witness, or remove \`requires\`. If the resource may run on both nodes at once, write \`requires: nothing\`.`,
  });
}

/** Returns the position of the resource's own `requires`, or of its name if it inherits the value. */
function placeOf({ places }: CheckContext, { primitive, group, clone }: PlacedPrimitive): Place {
  const top = ['resources', clone?.id ?? group ?? primitive.id];
  const own = group === null ? top : [...top, 'group', primitive.id];
  return places.has([...own, 'requires']) ? places.value([...own, 'requires']) : places.key(own);
}
