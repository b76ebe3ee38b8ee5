/** Translates the `ask` lines of a script into cluster commands. */
import type { ClusterCommand } from '@nyx/crm/core';
import { assert } from '@nyx/foundation';
import { replacementCommands } from '../scenario/replacements.ts';
import { type DocumentTerms, documentOf, nameOfNode, WITNESS } from '../world/documents.ts';
import { durationOf } from './duration.ts';

/** A command, and the configuration settings that result from it. */
export interface ScriptedRequest {
  readonly command: ClusterCommand;
  readonly terms: DocumentTerms;
}

export function commandOf([verb = '', ...words]: readonly string[], terms: DocumentTerms): ScriptedRequest {
  if (verb !== 'configure') return { command: plainCommand(verb, words), terms };
  const changed = changedTerms(terms, words);
  return { command: { type: 'configure', document: documentOf(changed), origin: 'changed.yaml' }, terms: changed };
}

function plainCommand(verb: string, [first = '', ...others]: readonly string[]): ClusterCommand {
  const node = nameOfNode(Number(first));
  switch (verb) {
    case 'standby':
      return { type: 'standby', nodes: [node], stopServices: true };
    case 'unstandby':
      return { type: 'unstandby', nodes: 'all' };
    case 'move':
      return { type: 'move', resource: first, node: others[0] ? nameOfNode(Number(others[0])) : null };
    case 'cleanup':
      return { type: 'cleanup', resource: null, node: null };
    case 'fence':
      return { type: 'fence', node, confirm: node };
    case 'measure':
      return { type: 'measure-fencing', node, device: `${others[0]}-${first}` };
    case 'leave':
      return { type: 'leave', stopServices: true };
    case 'announce-restart':
      return { type: 'announce-restart', withinMs: durationOf(first) ?? 0 };
    case 'invite':
      return replacementCommands('script', node)[0];
    case 'join':
      return replacementCommands('script', node)[1];
    case 'recover':
      return { type: 'recover', confirm: [first, ...others].map((each) => nameOfNode(Number(each))) };
    default:
      assert(false, `unknown request in script: ${verb}`);
  }
}

function changedTerms(terms: DocumentTerms, [key = '', ...values]: readonly string[]): DocumentTerms {
  // Increment the stickiness to make every submitted configuration unique, so that a checker can tell which request
  // produced the current one.
  const changed = { ...terms, stickiness: terms.stickiness + 1 };
  if (key === 'nodes') return { ...changed, nodes: values.map(Number) };
  if (key === 'votes') return { ...changed, votes: values.map(Number) };
  if (key === 'timing')
    return { ...changed, settings: [...(terms.settings ?? []), { document: `timing: ${values[0]}` }] };
  if (key === 'witness') {
    const witness = {
      ...WITNESS,
      ...terms.witness,
      store: Number(values[0]) || 1,
      isDisarmed: values[0] === 'disarmed',
    };
    return { ...changed, witness: values[0] === 'none' ? null : witness };
  }
  if (key === 'resources') return { ...changed, resources: values };
  const [resource = '', variant = ''] = values;
  if (key === 'variant') return { ...changed, variants: { ...terms.variants, [resource]: Number(variant) } };
  if (key === 'requires') return { ...changed, requires: { ...terms.requires, [resource]: values[1] ?? '' } };
  if (key === 'stickiness') return { ...changed, stickiness: Number(values[0]) };
  if (key === 'failure-timeout') return { ...changed, failureTimeout: values[0] ?? terms.failureTimeout };
  if (key !== 'unmanaged') return changed;
  return { ...changed, unmanaged: values[0] === 'all' ? 'all' : values.filter((value) => value !== 'none') };
}
