/** The address of a remote client. The listener reports it, so it serves only for rate limits and the audit trail. */

/** The header that carries the address. The manager treats every request with this header as a remote one. */
export const CLIENT_ADDRESS_HEADER = 'nyx-client-address';
