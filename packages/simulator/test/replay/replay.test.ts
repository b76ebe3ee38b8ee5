/** The safety data follows from the ring's deliveries alone, and a build that derives other data is noticed. */
import * as thisBuild from '@nyx/crm/core';
import { expect, test } from 'vitest';
import { type Build, OtherBuildAgrees } from '../../src/managed/checkers/other-build.ts';
import { Scene } from '../managed/scene.ts';
import { RARE_SCENES } from './rare-scenes.ts';

function startBeside(build: Build, scene = new Scene()): OtherBuildAgrees {
  const checker = new OtherBuildAgrees(build);
  scene.cluster.addChecker(checker);
  scene.boot();
  scene.settle();
  return checker;
}

test.each(Object.entries(RARE_SCENES))('a replay of the scene "%s" gives the same states', (_, { options, play }) => {
  const scene = new Scene(options);
  const checker = startBeside(thisBuild, scene);
  const before = checker.evaluations;
  play(scene);
  expect(checker.evaluations).toBeGreaterThan(before);
  // A state with a field that its schema lacks could be neither sent as a snapshot nor loaded again.
  for (const { manager } of scene.cluster.hosts)
    if (manager) checker.environment.readSnapshot(JSON.stringify(manager.core.state));
});

test('a build in which a message has another effect is noticed, with the field and the message', () => {
  class Replica extends thisBuild.Replica {
    override takeMessage(envelope: Parameters<thisBuild.Replica['takeMessage']>[0]): void {
      super.takeMessage(envelope);
      if (envelope.body.type === 'result') this.state.callId += 1;
    }
  }
  expect(() => startBeside({ ...thisBuild, Replica })).toThrow(/state\.callId is \d+ in this build .*"result"/);
});

test('a build that cannot decode a message is noticed', () => {
  const decodeMessage: Build['decodeMessage'] = (payload) => thisBuild.decodeMessage(payload.subarray(1));
  expect(() => startBeside({ ...thisBuild, decodeMessage })).toThrow(/rejects a message/);
});
