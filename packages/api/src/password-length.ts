/** The fewest characters of a new password. Apart from the schemas, which a client does not load. */
export const PASSWORD_LENGTH_MIN = 10;
