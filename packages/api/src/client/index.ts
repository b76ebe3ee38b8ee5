export { arrivalsOf } from '../protocol/arrivals.ts';
export { type Invitation, parseInvitation } from '../protocol/invitation.ts';
export { PASSWORD_LENGTH_MIN } from '../protocol/password-length.ts';
export type {
  CertificateView,
  ClusterSample,
  CommandAnswer,
  CreatedInvitation,
  CreatedSession,
  CreatedToken,
  CurrentConfiguration,
  EventList,
  LinkTrend,
  NotedAttribute,
  PeerAddresses,
  PeerView,
  SessionView,
  TokenSummary,
} from '../protocol/schemas.ts';
export { type ApiClient, createApiClient, type FollowedEvent, type Wait } from './api-client.ts';
export type { Endpoint } from './transport.ts';
