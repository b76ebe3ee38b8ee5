/** A table for `dc/fencing/obstructions.ts`: whether a node that cannot launch agents keeps a service down. */

import { assert } from '@nyx/foundation';
import { describe, expect } from 'vitest';
import { obstructionsBy } from '../../src/dc/fencing/obstructions.ts';
import { wholeModel } from '../../src/replicated/model/whole-model.ts';
import { findNode } from '../../src/replicated/state/cluster-state.ts';
import { rules } from './rules.ts';
import { cluster, DATA, environment, MAINTENANCE, operation, planOf, type Situation } from './situation.ts';

describe('a node that cannot launch agents', () => {
  rules<[Situation, readonly string[]]>({
    'obstructs a service whose instance there has failed': [[{ on: { 'web@beta': 'failed' } }, ['web']]],
    'obstructs a service whose start or promotion there cannot end': [
      [{ on: { 'web@beta': { state: 'starting', pending: [operation('start')] } } }, ['web']],
      [{ resources: DATA, on: { 'data@beta': { state: 'promoting', pending: [operation('promote')] } } }, ['data']],
    ],
    'obstructs a service that is down and needs a probe there': [[{ on: { 'web@beta': 'unknown' } }, ['web']]],
    'does not obstruct a service that works': [
      [{ on: { 'web@beta': 'started' } }, []],
      [{ on: { 'web@alpha': 'started', 'web@beta': 'unknown' } }, []],
    ],
    'does not obstruct a service that is down for another reason': [
      [{ on: { 'web@alpha': 'failed' } }, []],
      [{ resources: DATA, on: { 'data@beta': 'started' } }, []],
    ],
    'does not obstruct a service while another node works on it': [
      [{ on: { 'web@alpha': { state: 'stopping', pending: [operation('stop')] }, 'web@beta': 'failed' } }, []],
    ],
    'obstructs nothing in maintenance mode': [[{ more: MAINTENANCE, on: { 'web@beta': 'failed' } }, []]],
  })((situation, down) => {
    const context = cluster({ beta: { launchError: 'no memory' }, ...situation });
    const model = wholeModel({ ...context, epochMs: 0, quorate: true });
    const view = { ...context, schedule: environment.schedule, model, plan: planOf(), claimed: [] };
    context.state.lastNode = { web: 'beta', data: 'beta' };
    const node = findNode(context.state, 'beta');
    assert(node, 'beta must be a node');
    expect(obstructionsBy(view, node).flatMap((each) => each.down)).toEqual(down);
  });
});
