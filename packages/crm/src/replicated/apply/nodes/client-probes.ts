/** Records the results of a node's client probes. */

import type { MessageOf } from '../../messages/messages.ts';
import { findNode } from '../../state/cluster-state.ts';
import type { ApplyContext } from '../context.ts';

export function applyProbed(
  { state, sender }: ApplyContext,
  { answered, silent, longSilent }: MessageOf<'probed'>,
): void {
  const others = state.probes.filter(({ node }) => node !== sender && findNode(state, node));
  state.probes = [...others, { node: sender, answered, silent, longSilent }];
}
