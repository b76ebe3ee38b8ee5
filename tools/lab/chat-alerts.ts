/** Recognizes the four service and redundancy alerts in the webhook bodies sent to a chat server. */

const WORDS = {
  'redundancy lost': /^No failover is possible for /,
  'redundancy back': /^Failover is possible again/,
  down: / (is|are|may be) down\./,
  back: / (is|are) running again\b|There was no outage\./,
} as const;

/** Returns the text of each alert. Skips other messages, such as those that a resource posts when it starts. */
export const alertTextsIn = (bodies: readonly string[]): readonly string[] =>
  bodies.flatMap(
    (body) => (JSON.parse(body) as { attachments?: readonly { text: string }[] }).attachments?.[0]?.text ?? [],
  );

/** Returns the kind of each alert, in order. */
export const alertKindsIn = (bodies: readonly string[]): readonly string[] =>
  alertTextsIn(bodies).flatMap((text) => Object.entries(WORDS).find(([, words]) => words.test(text))?.[0] ?? []);

/**
 * True if the alerts for one fault were each sent once and ended with a recovery. The "down" and "redundancy lost"
 * alerts are optional, because they are sent only if the condition lasts, which depends on the machine's speed.
 * `outage` says whether an unplanned outage is expected; `null` accepts both.
 */
export function isAlertedOnce(bodies: readonly string[], outage: boolean | null): boolean {
  const { service = [], redundancy = [] } = Object.groupBy(alertKindsIn(bodies), (alert) =>
    alert.startsWith('redundancy') ? 'redundancy' : 'service',
  );
  const expected = [...(outage === true ? [] : ['']), ...(outage === false ? [] : ['back', 'down,back'])];
  // A move stops a service before its disk. If it is slow, each of them is reported when its own grace period ends.
  const down = alertTextsIn(bodies).flatMap(
    (text) => /^(.+?) (?:is|are|may be) down\./.exec(text)?.[1]?.split(/, | and /) ?? [],
  );
  if (outage === null && new Set(down).size === down.length) expected.push('down,down,back');
  return expected.includes(service.join()) && ['', 'redundancy lost,redundancy back'].includes(redundancy.join());
}
