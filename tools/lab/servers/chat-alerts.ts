/** Recognizes the alerts about outages and problems in the webhook bodies sent to a chat server. */

/** The first pattern that matches counts. Any other alert reports a problem. */
const WORDS = {
  resolved: /^Resolved: /,
  down: /^[^.]+ (is|are|may be) down\.(?<!^Link \d between .*)/,
  back: /^[^.]+ (is|are) running again\b|There was no outage\.|Planned work then interrupted /,
} as const;

/** Returns the text of each alert. Skips other messages, such as those that a resource posts when it starts. */
export const alertTextsIn = (bodies: readonly string[]): readonly string[] =>
  bodies.flatMap(
    (body) => (JSON.parse(body) as { attachments?: readonly { text: string }[] }).attachments?.[0]?.text ?? [],
  );

/** Returns the kind of each alert, in order. */
export const alertKindsIn = (bodies: readonly string[]): readonly string[] =>
  alertTextsIn(bodies).flatMap((text) => Object.entries(WORDS).find(([, words]) => words.test(text))?.[0] ?? 'problem');

/**
 * True if the alerts for one fault were each sent once and ended with a recovery. The "down" and "problem"
 * alerts are optional, because they are sent only if the condition lasts, which depends on the machine's speed.
 * A second "down" says that an operator has become necessary. `outage` says whether an unplanned outage is expected; `null` accepts both.
 */
export function isAlertedOnce(bodies: readonly string[], outage: boolean | null): boolean {
  const { service = [], problem = [] } = Object.groupBy(alertKindsIn(bodies), (alert) =>
    alert === 'problem' || alert === 'resolved' ? 'problem' : 'service',
  );
  const expected = [
    ...(outage === true ? [] : ['']),
    ...(outage === false ? [] : ['back', 'down,back', 'down,down,back']),
  ];
  return expected.includes(service.join()) && ['', 'problem,resolved'].includes(problem.join());
}
