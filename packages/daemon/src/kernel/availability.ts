import { errorMessage } from '@nyx/foundation';

/**
 * An optional kernel or systemd feature. If it is unavailable, the caller continues without it and shows `reason`,
 * which explains what will not work.
 */
export type Availability<Port> =
  { readonly isAvailable: true; readonly port: Port } | { readonly isAvailable: false; readonly reason: string };

export const available = <Port>(port: Port): Availability<Port> => ({ isAvailable: true, port });

export const unavailable = (reason: string): { readonly isAvailable: false; readonly reason: string } => ({
  isAvailable: false,
  reason,
});

/** Returns the first line of an error's message. */
export const errorText = (error: unknown): string => errorMessage(error).trim().split('\n', 1)[0] ?? '';
