export type { ListenerLaunch } from './io/listener-process.ts';
export {
  API_DIRECTORY,
  API_SOCKET_PATH,
  type StartApiOptions,
  type StartedApi,
  startApi,
} from './io/start-api.ts';
export { type ApiOptions, createApi } from './server/create-api.ts';
