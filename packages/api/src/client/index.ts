export { arrivalsOf } from '../http/arrivals.ts';
export { type Invitation, parseInvitation } from '../http/invitation.ts';
export { PASSWORD_LENGTH_MIN } from '../http/password-length.ts';
export type {
  Advised,
  CertificateView,
  ClusterSample,
  CommandAnswer,
  CreatedInvitation,
  CreatedSession,
  CreatedToken,
  CurrentConfiguration,
  EventList,
  LinkTrend,
  NodeAddresses,
  NotedAttribute,
  PeerView,
  SessionView,
  TokenSummary,
} from '../http/schemas.ts';
export { type ApiClient, createApiClient, type FollowedEvent, type Wait } from './api-client.ts';
export type { Endpoint } from './transport.ts';
