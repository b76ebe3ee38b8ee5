/** Warns of a resource that needs another one on its node, and lacks the constraints for that. */
import { toConfiguration } from '../document/to-configuration.ts';
import { constraintsToWrite, missingTies } from '../model/missing-ties.ts';
import type { DocumentValue } from '../schema/document-schema.ts';
import type { CheckContext } from './check-context.ts';

/** Runs only on a document without errors. Converting a large document is slow, so one that can lack no tie is skipped. */
export function checkTies({ text, document, places, problems }: CheckContext): void {
  if (problems.hasErrors() || !/\/dev\/drbd|:Filesystem|:heartbeat:pgsql/.test(text)) return;
  for (const tie of missingTies(toConfiguration(document as DocumentValue))) {
    const { code, problem: message, dependent } = tie;
    const remedy = constraintsToWrite(tie);
    problems.report(places.key(['resources', dependent]), { severity: 'warning', code, message, remedy });
  }
}
