export { type ApiOptions, createApi } from './create-api.ts';
export type { ListenerLaunch } from './io/listener-process.ts';
export {
  API_DIRECTORY,
  API_SOCKET_PATH,
  type StartApiOptions,
  type StartedApi,
  startApi,
} from './io/start-api.ts';
