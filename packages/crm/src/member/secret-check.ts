/**
 * Checks a proposed configuration on this node before the node acknowledges it. A change is committed only after every
 * member has acknowledged it, so one member that cannot read a new secret refuses the change for the whole cluster.
 */

import { neededSecrets } from '@nyx/config';
import type { Effects } from '../effects.ts';
import type { ApplyContext } from '../replicated/apply/context.ts';
import { phraseText } from '../reporting/phrases.ts';

/**
 * Requests the check if the proposal of `commandId` makes this node need a secret that it did not need before, and returns
 * whether it did. Other secrets are not checked: a secret that is already missing must not block an unrelated change.
 */
export function requestSecretCheck(context: ApplyContext, commandId: string, effects: Effects): boolean {
  const { state, configuration, environment, sender: node } = context;
  const proposal = state.proposals.find((each) => each.commandId === commandId);
  if (proposal?.kind !== 'configuration' || configuration === null) return false;
  const reading = environment.readDocument(proposal.document, phraseText('proposed-document'));
  if (!reading.ok) return false;
  const before = neededSecrets(configuration, node);
  const secrets = neededSecrets(reading.configuration, node).filter(
    ({ resource, secret }) => !before.some((each) => each.resource === resource && each.secret === secret),
  );
  if (secrets.length > 0) effects.agents.push({ type: 'check-secrets', commandId, secrets });
  return secrets.length > 0;
}
