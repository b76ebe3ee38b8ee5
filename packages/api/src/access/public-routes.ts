/** The routes that need no credential. They are the only part of the route table that the listener knows. */
export const HEALTH_CHECK_METHODS = ['GET', 'HEAD', 'OPTIONS'] as const;

export const PUBLIC_ROUTES: readonly string[] = [
  'GET /healthz',
  'GET /openapi.json',
  'POST /api/v1/session',
  ...HEALTH_CHECK_METHODS.flatMap((method) => [`${method} /healthz/:id`, `${method} /healthz/:id/:role`]),
];

const HEALTH_CHECK = new RegExp(`^(${HEALTH_CHECK_METHODS.join('|')}) /healthz(/[^/]+){1,2}$`);

/** True if the method and path, such as `HEAD /healthz/web`, are the health check of a service. */
export const isHealthCheck = (route: string): boolean => HEALTH_CHECK.test(route);
