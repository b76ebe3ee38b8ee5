import { describe, expect, it } from 'vitest';
import { PingTargets, type ProbedAddresses } from './ping-targets.ts';

const asked: ProbedAddresses = { ofPeers: ['10.1.0.2', '192.168.2.235'], unused: '192.0.2.1', gateway: '192.168.2.1' };
const answer = (address: string, host: string) => ({ address, hardwareAddress: host });
const client = answer('192.168.2.10', 'client');
const gateway = answer('192.168.2.1', 'gateway');
const peer = answer('10.1.0.2', 'peer');
const peerElsewhere = answer('192.168.2.122', 'peer');
const HOUR_MS = 3_600_000;

/** Returns the ping targets reported as unreachable after `answers` is followed by `silentMs` without replies. */
function silenceAfter(answers: readonly ReturnType<typeof answer>[], silentMs = 0): readonly string[] {
  const targets = new PingTargets();
  targets.silent(targets.genuine(answers, asked), asked, 0, true);
  targets.silent([], asked, 1000, true);
  return targets.silent([], asked, 1000 + silentMs, true);
}

describe('loss of ARP replies on a network', () => {
  it.each([
    ['is no failure if no host ever replied', [], 0, []],
    ['is no failure if only a peer replied before, on any of its addresses', [peer, peerElsewhere], 0, []],
    ['is a failure if all ping targets stop replying', [client, gateway, peer], 0, [client.address, gateway.address]],
    ['is a failure at first if the only ping target is a client', [client], 0, [client.address]],
    ['stops being a failure if the only ping target is a client that may be powered off', [client], HOUR_MS, []],
    ['remains a failure if the only ping target is the gateway', [gateway], HOUR_MS, [gateway.address]],
  ])('%s', (_, answers, silentMs, expected) => {
    expect(silenceAfter(answers, silentMs)).toEqual(expected);
  });

  it('is no failure while a peer or another host still replies', () => {
    for (const other of [peer, gateway]) {
      const targets = new PingTargets();
      targets.silent([client, other], asked, 0, true);
      expect(targets.silent([other], asked, 1000, true)).toEqual([]);
    }
  });

  it('is not hidden by proxy ARP replies from a router', () => {
    const targets = new PingTargets();
    const proxied = [answer(asked.unused, 'gateway'), answer('10.1.0.2', 'gateway'), gateway];
    expect(targets.genuine(proxied, asked)).toEqual([gateway]);
    targets.silent([gateway], asked, 0, true);
    expect(targets.silent([], asked, 1000, false)).toEqual([gateway.address]);
  });
});
