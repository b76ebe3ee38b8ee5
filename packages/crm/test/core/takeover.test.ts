/** Tests which failing fence devices make a failover from a node impossible. */
import { assert } from '@nyx/foundation';
import { expect, test } from 'vitest';
import { cachingEnvironment } from '../../src/environment.ts';
import { takeoverGap } from '../../src/health/takeover.ts';
import { renderPhrase } from '../../src/reporting/phrases.ts';
import { clusterModel } from '../../src/scheduling/cluster-model.ts';
import { document, settledState } from './two-nodes.ts';

test.each([
  ['in another fencing level', '', undefined],
  ['in the same level as the first device', ', with: [outlet]', 'outlet currently cannot fence alpha'],
])('a failing device %s', (_, setting, why) => {
  const { readDocument, schedule } = cachingEnvironment();
  const devices = `[alpha]${setting} }\n  outlet: { agent: fence_lab, targets: [alpha] }`;
  const reading = readDocument(document().replace('[alpha] }', devices), 'test');
  assert(reading.ok, 'the configuration is valid');
  const state = settledState();
  state.devices.outlet = {
    state: 'failing',
    failure: 'it is silent',
    offDurationsMs: [],
    checkDurationsMs: [],
    distrustReason: null,
  };
  const view = { state, configuration: reading.configuration, schedule, epochMs: 0, quorate: true };
  const model = clusterModel(view);
  const gap = takeoverGap(view, model, schedule(model), 'alpha');
  expect(gap ? renderPhrase(gap.why) : undefined).toBe(why);
});
