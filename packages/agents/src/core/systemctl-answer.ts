/**
 * Decides whether a failed `systemctl` call got an error reply from systemd or no reply at all.
 *
 * `systemctl` exits with status 1 in both cases, so only its message shows which. Unknown messages count as no reply.
 * Mistaking a lost connection for a reply can fail a stop and get a healthy node fenced; the opposite error only delays
 * the failure until the timeout.
 */

const ANSWERS: readonly RegExp[] = [
  // Matches the messages that `systemctl` prints when a systemd job has failed.
  /^(Job for|A dependency job for|Assertion failed on job for|Operation on or unit type of) /m,
  // Matches the messages that `systemctl` prints when systemd has rejected the request.
  /Unit \S+ (not found|not loaded|is masked|has a bad unit file setting|failed to load)/,
  /Operation refused|Job type \S+ is not applicable|Transaction (for|contains|order)/,
  /Unit name \S+ is (not valid|neither|missing)|Invalid unit name/,
  /Access denied|Permission denied|Interactive authentication required/,
];

/** While systemd is disconnected from the system bus, the bus daemon reports systemd's own bus name as missing. */
const FROM_BUS_DAEMON = /org\.freedesktop\.systemd1/;

/** True if the stderr of a failed `systemctl` (in the C locale) is a definite reply that a retry would not change. */
export const isSystemdAnswer = (stderr: string): boolean =>
  !FROM_BUS_DAEMON.test(stderr) && ANSWERS.some((answer) => answer.test(stderr));
