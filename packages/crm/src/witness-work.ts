/** The requests that the witness code makes to the shell. The shell answers each one exactly once, with its `id`. */
import type { WitnessLocation } from '@nyx/config';
import type { ArmedWatchdog } from './replicated/state/witness-terms.ts';

interface StoreRequest {
  readonly location: WitnessLocation;
  readonly key: string;
}

export type WitnessRequest =
  /** A linearizable read. Answered by `record`. */
  | ({ readonly kind: 'read' } & StoreRequest)
  /** Writes `text` if the record has `version`, or is missing if that is `null`. Answered by `done` or `conflict`. */
  | ({ readonly kind: 'swap'; readonly version: string | null; readonly text: string } & StoreRequest)
  /** Proves on the scratch record `key` that the store accepts writes and does compare-and-swap. Answered by `done`. */
  | ({ readonly kind: 'prove' } & StoreRequest)
  /** Makes the ring feed this watchdog only while the peer answers, until `disarm` or a reboot. Answered by `armed`. */
  | { readonly kind: 'arm'; readonly settings: ArmedWatchdog['settings'] }
  /** Answered by `done`, also if no watchdog was armed. */
  | { readonly kind: 'disarm' }
  /** Stops feeding the armed watchdog. Answered by `done`, or by `failed` once the host's reset is overdue. */
  | { readonly kind: 'reset'; readonly isTest: boolean }
  /** Asks the ring when it last heard the peer, and to ignore the peer until that is `enforceMs` ago. Answered by `silence`. */
  | { readonly kind: 'ask-silence'; readonly peer: string; readonly enforceMs: number };

export type WitnessWork = WitnessRequest & { readonly id: number };

export type WitnessAnswer =
  | { readonly kind: 'record'; readonly stored: { readonly text: string; readonly version: string } | null }
  | { readonly kind: 'done' | 'conflict' }
  | { readonly kind: 'armed'; readonly watchdog: ArmedWatchdog }
  /** For a peer that the ring has never heard, `silentMs` is at most the time since the ring began to listen. */
  | { readonly kind: 'silence'; readonly silentMs: number }
  /** Any request can fail or time out. A failed swap may still take effect, at any later time. */
  | { readonly kind: 'failed'; readonly reason: string };
