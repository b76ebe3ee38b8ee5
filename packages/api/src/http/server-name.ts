/** The TLS server name that clients and the listener share. */

/**
 * The only name for which the cluster's CA is valid. A client that sends it by SNI gets the certificate from that CA,
 * even from a node with a site certificate. No real host can have this name (RFC 6761, section 6.4).
 */
export const CLUSTER_SERVER_NAME = 'nyx.invalid';
