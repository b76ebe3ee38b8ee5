/**
 * Decides whether a failed `systemctl` reports an answer from systemd, or only that it got none.
 *
 * `systemctl` exits with status 1 in both cases, so its message decides. Only known answers count as answers. A lost connection that is
 * mistaken for an answer can fail a stop and get a healthy node fenced; an answer that is mistaken for silence only fails the operation
 * later, at its timeout.
 */

const ANSWERS: readonly RegExp[] = [
  // A job has ended without success.
  /^(Job for|A dependency job for|Assertion failed on job for|Operation on or unit type of) /m,
  // systemd has refused a request.
  /Unit \S+ (not found|not loaded|is masked|has a bad unit file setting|failed to load)/,
  /Operation refused|Job type \S+ is not applicable|Transaction (for|contains|order)/,
  /Unit name \S+ is (not valid|neither|missing)|Invalid unit name/,
  /Access denied|Permission denied|Interactive authentication required/,
];

/** While systemd is off the system bus, the bus daemon reports systemd's own name as missing. */
const FROM_BUS_DAEMON = /org\.freedesktop\.systemd1/;

/** Whether the standard error of a failed `systemctl`, in the C locale, holds an answer that asking again would not change. */
export const isSystemdAnswer = (stderr: string): boolean =>
  !FROM_BUS_DAEMON.test(stderr) && ANSWERS.some((answer) => answer.test(stderr));
