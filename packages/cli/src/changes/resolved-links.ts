/** Resolves the host names under `links` on the host where nyxctl runs, before a configuration goes to the cluster. */
import { resolveLinks } from '@nyx/doctor/this-host';
import type { CommandContext } from '../command.ts';

export const withResolvedLinks = ({ terminal }: CommandContext, document: string): Promise<string> =>
  resolveLinks(document, (sentence) => terminal.note(sentence));
