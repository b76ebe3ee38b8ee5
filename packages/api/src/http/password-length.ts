/** The minimum length of a new password. It is in its own file so that clients need not load the schemas. */
export const PASSWORD_LENGTH_MIN = 10;
