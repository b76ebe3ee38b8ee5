/**
 * Creates, lists and authenticates invitations, each of which lets one host join through any node for an hour. The first
 * host to use an invitation may use it again, so that an interrupted join can be resumed.
 *
 * A cluster that waits for its nodes before it is created can commit nothing. Its invitations are in this node's memory.
 */
import { createHmac } from 'node:crypto';
import type { ClusterService, JoiningNode, NodeFiles, StoredInvitation } from '@nyx/contract';
import { NyxError, type Random, t, type WallClock } from '@nyx/foundation';
import { INVITATION_SECRET_BYTES } from '../http/invitation.ts';
import type { CreatedInvitation, InvitationSummary, Revocation } from '../http/schemas.ts';
import { digestOfSecret } from '../storage/list-file.ts';
import { type Principal, requesterOf } from './principal.ts';
import { limitedEndMs, referredTo } from './tokens.ts';

const VALID_MS = 3_600_000;
const ID_BYTES = 4;

interface InvitationOptions {
  readonly service: Pick<ClusterService, 'users' | 'submit' | 'admit' | 'status'>;
  readonly clusterKey: () => Uint8Array;
  readonly random: Random;
  readonly wallClock: WallClock;
}

export class Invitations {
  readonly #options: InvitationOptions;
  readonly #beforeBootstrap = new Map<string, StoredInvitation>();

  constructor(options: InvitationOptions) {
    this.#options = options;
  }

  /** The key can be rotated while the managers are down, so no command could end the invitations at that time. */
  #keyId(): string {
    return createHmac('sha256', this.#options.clusterKey()).update('nyx invitation').digest('base64url');
  }

  #isBootstrapped(): boolean {
    return this.#options.service.status().configuration.version > 0;
  }

  #all(): StoredInvitation[] {
    // The other nodes could neither list nor withdraw these.
    if (this.#beforeBootstrap.size > 0 && this.#isBootstrapped()) this.#beforeBootstrap.clear();
    return [...this.#options.service.users.grants().invitations, ...this.#beforeBootstrap.values()];
  }

  #valid(matches: (invitation: StoredInvitation) => boolean): StoredInvitation[] {
    const { wallClock } = this.#options;
    return this.#all().filter(
      (each) => matches(each) && Date.parse(each.expires) > wallClock.epochMs() && each.keyId === this.#keyId(),
    );
  }

  authenticate(secret: string): Principal | null {
    const digest = digestOfSecret(secret);
    const [invitation] = this.#valid(({ sha256 }) => sha256 === digest);
    if (!invitation) return null;
    const { user, id, expires } = invitation;
    return { user, role: null, credential: { kind: 'invitation', id }, expires };
  }

  list(): InvitationSummary[] {
    return this.#valid(() => true).map(({ id, user, expires, node, replaces }) => ({
      id,
      user,
      expiresAt: expires,
      node,
      replaces: replaces ?? null,
    }));
  }

  /**
   * Resolves once the invitation is committed. `replaces` is the node whose place the host takes. Rejects with the
   * cluster's refusal.
   */
  async create(
    creator: Principal,
    replaces?: string,
  ): Promise<Omit<CreatedInvitation, 'invitation'> & { readonly secret: string }> {
    const { service, random, wallClock } = this.#options;
    const secret = Buffer.from(random.bytes(INVITATION_SECRET_BYTES)).toString('base64url');
    const owner = service.users.known().find((user) => user.name === creator.user && user.role === 'administrator');
    const nowMs = wallClock.epochMs();
    const replacement = replaces === undefined ? {} : { replaces };
    const invitation = {
      id: Buffer.from(random.bytes(ID_BYTES)).toString('hex'),
      user: creator.user,
      isOwned: owner !== undefined || creator.credential.kind !== 'socket',
      created: new Date(nowMs).toISOString(),
      expires: new Date(limitedEndMs(creator, nowMs + VALID_MS)).toISOString(),
      sha256: digestOfSecret(secret),
      parent: creator.tokenDigest ?? null,
      keyId: this.#keyId(),
      node: null,
      ...replacement,
    };
    const sessionSecret = owner?.sessionSecret ?? null;
    if (replaces === undefined && !this.#isBootstrapped()) this.#beforeBootstrap.set(invitation.id, invitation);
    else await service.submit({ type: 'create-invitation', invitation, sessionSecret }, requesterOf(creator));
    return { id: invitation.id, secret, expiresAt: invitation.expires, replaces: replaces ?? null };
  }

  /** `reference` is the invitation's ID or `sha256:DIGEST`. */
  async withdraw(caller: Principal, reference: string): Promise<Revocation> {
    const { service } = this.#options;
    const id = referredTo(this.#all(), reference)?.id ?? reference;
    if (this.#beforeBootstrap.delete(id)) return { changed: true, name: id };
    const { isUnchanged } = await service.submit({ type: 'withdraw-invitation', id }, requesterOf(caller));
    return isUnchanged ? { changed: false, name: null } : { changed: true, name: id };
  }

  /** Returns the principal's invitation. Throws `NYX_API_INVITATION_OVER` if another host has used it. */
  usableBy({ credential }: Principal, { name }: JoiningNode): StoredInvitation | undefined {
    const [invitation] = this.#valid(({ id }) => id === credential.id);
    if (!invitation || (invitation.node ?? name) === name) return invitation;
    throw new NyxError('NYX_API_INVITATION_OVER', t`The invitation was already used by ${invitation.node}.`);
  }

  /** Adds the invited host. Rejects with `NYX_API_INVITATION_OVER` if the invitation has ended or another host has used it. */
  async admit(invited: Principal, host: JoiningNode): Promise<NodeFiles> {
    const { service } = this.#options;
    const { id } = invited.credential;
    const requireValid = (): StoredInvitation => {
      const [invitation] = this.#valid((each) => each.id === id);
      if (invitation) return invitation;
      throw new NyxError('NYX_API_INVITATION_OVER', t`The invitation ${id} ended while ${host.name} was joining.`);
    };
    const requester = requesterOf(invited, `invited ${host.name}`);
    if (this.#beforeBootstrap.has(id))
      this.#beforeBootstrap.set(id, { ...(this.usableBy(invited, host) ?? requireValid()), node: host.name });
    else if (requireValid().node !== host.name)
      await service.submit({ type: 'use-invitation', id, node: host.name }, requester);
    const files = await service.admit(host, requester, requireValid().replaces);
    // The admission takes time, and the files may contain a key that was rotated meanwhile.
    requireValid();
    return files;
  }
}
