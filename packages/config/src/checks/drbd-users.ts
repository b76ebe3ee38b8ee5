/** Warns of a resource that uses a DRBD device without the constraints that it needs. */
import { toConfiguration } from '../document/to-configuration.ts';
import { drbdConstraintsToWrite, untiedDrbdUsers } from '../model/drbd-users.ts';
import type { DocumentValue } from '../schema/document-schema.ts';
import type { CheckContext } from './check-context.ts';

/** Runs only on a document without errors. Converting a large document is slow, so one without a device is skipped. */
export function checkDrbdUsers({ text, document, places, problems }: CheckContext): void {
  if (problems.hasErrors() || !text.includes('/dev/drbd')) return;
  for (const user of untiedDrbdUsers(toConfiguration(document as DocumentValue))) {
    problems.report(places.key(['resources', user.dependent]), {
      severity: 'warning',
      code: 'NYX_CONFIG_DRBD_CONSTRAINTS',
      message: user.problem,
      remedy: drbdConstraintsToWrite(user),
    });
  }
}
