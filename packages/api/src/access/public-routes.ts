/** The routes that need no credential. They are the only part of the route table that the listener knows. */
export const PUBLIC_ROUTES: readonly string[] = ['GET /healthz', 'GET /openapi.json', 'POST /api/v1/session'];
