/** Recognizes secrets by the name of their parameter, because agent metadata rarely marks them. */

const SECRET_NAME =
  /passw|passphrase|pwd|secret|token|community|credential|webhook|authorization|cookie|[\w-]key$|(?<!by|com)pass$|(^|[_-])(pw|auth|psk|pin)$/i;
const HARMLESS_NAME = /(file|path|dir|script|timeout|interval|received)$|^token-/i;

/** True if the name of a parameter, option or variable suggests that its value is a secret. */
export const isSecretName = (name: string): boolean => SECRET_NAME.test(name) && !HARMLESS_NAME.test(name);

/** True if an agent parameter seems to hold a secret. A switch such as `check_passwd_use_empty` does not. */
export const isSecretParameter = (name: string, value: string): boolean =>
  (isSecretName(name) || (name === 'key' && !value.startsWith('/'))) && !/^(true|false)$/i.test(value);
