/** Reads the four messages for people out of what a chat was sent. */

const WORDS = {
  down: / (is|are|may be) down\./,
  back: / (is|are) back\b|did all the time/,
  'redundancy lost': /^No other node could take /,
  'redundancy back': /^Another node could take over again/,
} as const;

/** Which of the four each of these bodies is, in their order. Others are left out, such as what a resource posts when it starts. */
export function newsIn(bodies: readonly string[]): readonly string[] {
  return bodies.flatMap((body) => {
    const { attachments } = JSON.parse(body) as { attachments?: readonly { text: string }[] };
    return Object.entries(WORDS).find(([, words]) => words.test(attachments?.[0]?.text ?? ''))?.[0] ?? [];
  });
}

/**
 * Whether people were told of one fault, each thing once, and that it is over. A beginning is told only of what has lasted, so
 * that depends on the speed of the machine. `outage`: whether the service was away without anybody having asked for that; `null` where either may be.
 */
export function isToldOnce(bodies: readonly string[], outage: boolean | null): boolean {
  const { service = [], redundancy = [] } = Object.groupBy(newsIn(bodies), (news) =>
    news.startsWith('redundancy') ? 'redundancy' : 'service',
  );
  const stories = [...(outage === true ? [] : ['']), ...(outage === false ? [] : ['back', 'down,back'])];
  return stories.includes(service.join()) && ['', 'redundancy lost,redundancy back'].includes(redundancy.join());
}
