/**
 * Stores one node's invitations, which allow a host to join the cluster through this node for a limited time.
 *
 * An invitation is displayed once, and only its digest is stored. It is valid for one host: the first host to use it
 * may use it again, so that an interrupted join can be resumed. `joining-routes.ts` decides for how long.
 */
import { NyxError, type Random, type WallClock } from '@nyx/foundation';
import { type Static, Type } from 'typebox';
import { INVITATION_SECRET_BYTES } from '../invitation.ts';
import { digestOfSecret, openListFile } from './list-file.ts';

const VALID_MS = 3_600_000;
/** How long an expired invitation is kept, so that a late join gets an "expired" error and not "unknown token". */
const REMEMBERED_MS = 24 * VALID_MS;
const INVITATIONS_MAX = 64;
const NAME_BYTES = 4;

const StoredInvitation = Type.Object({
  name: Type.String(),
  by: Type.String(),
  expires: Type.String(),
  /** The host that has used the invitation, or `null` if it is still unused. */
  node: Type.Union([Type.String(), Type.Null()]),
  /**
   * The configuration version that was sent to the joining host. Absent until the host has been sent its node files.
   */
  given: Type.Optional(Type.Integer()),
  sha256: Type.String({ pattern: '^[0-9a-f]{64}$' }),
});

export interface InvitationStore {
  stored(): readonly Static<typeof StoredInvitation>[];
  /** Creates an invitation, and resolves once it is on disk and usable. `by` is the inviting user. */
  create(by: string): Promise<{ readonly secret: string; readonly expires: string }>;
  /**
   * Records that `node` is using the invitation `name`. Rejects with `NYX_API_INVITATION_OVER` if the invitation has
   * expired or another host has used it.
   */
  use(name: string, node: string): Promise<Pick<Static<typeof StoredInvitation>, 'by' | 'given'>>;
  /** Durably records the configuration version sent to the invited host. Only the first recorded version is kept. */
  noteGiven(name: string, version: number): Promise<void>;
  onChange(listener: () => Promise<void>): void;
}

/** Opens the invitation store at `path`; a missing file is an empty store. Throws `NYX_API_STORED_FILE_INVALID`. */
export async function openInvitationStore(
  path: string,
  { random, wallClock }: { readonly random: Random; readonly wallClock: WallClock },
): Promise<InvitationStore> {
  const form = { key: 'invitations', entry: StoredInvitation, entriesMax: INVITATIONS_MAX };
  const { entries, change, onChange } = await openListFile(path, form);
  const drawn = (count: number): Buffer => Buffer.from(random.bytes(count));
  return {
    stored: entries,
    async create(by) {
      const secret = drawn(INVITATION_SECRET_BYTES).toString('base64url');
      const nowMs = wallClock.epochMs();
      const expires = new Date(nowMs + VALID_MS).toISOString();
      const name = `invitation-${drawn(NAME_BYTES).toString('hex')}`;
      await change((now) => [
        ...now.filter((each) => Date.parse(each.expires) + REMEMBERED_MS > nowMs).slice(1 - INVITATIONS_MAX),
        { name, by, expires, node: null, sha256: digestOfSecret(secret) },
      ]);
      return { secret, expires };
    },
    async use(name, node) {
      const invitation = entries().find((each) => each.name === name);
      const over = (message: string): NyxError => new NyxError('NYX_API_INVITATION_OVER', message);
      if (invitation === undefined) throw over('The invitation no longer exists.');
      if (Date.parse(invitation.expires) <= wallClock.epochMs())
        throw over(`The invitation expired at ${invitation.expires}.`);
      await change((now) => {
        const used = now.find((each) => each.name === name);
        if (used?.node !== null && used?.node !== node) throw over(`The invitation was already used by ${used?.node}.`);
        return now.map((each) => (each.name === name ? { ...each, node } : each));
      });
      return entries().find((each) => each.name === name) ?? invitation;
    },
    noteGiven: (name, given) => change((now) => now.map((each) => (each.name === name ? { given, ...each } : each))),
    onChange,
  };
}
