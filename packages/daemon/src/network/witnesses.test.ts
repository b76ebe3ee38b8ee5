import { describe, expect, it } from 'vitest';
import { type Asked, Witnesses } from './witnesses.ts';

const asked: Asked = { ofPeers: ['10.1.0.2', '192.168.2.235'], ofNobody: '192.0.2.1', gateway: '192.168.2.1' };
const answer = (address: string, host: string) => ({ address, hardwareAddress: host });
const client = answer('192.168.2.10', 'client');
const gateway = answer('192.168.2.1', 'gateway');
const peer = answer('10.1.0.2', 'peer');
const peerElsewhere = answer('192.168.2.122', 'peer');
const HOUR_MS = 3_600_000;

/** Returns the ping targets reported as unreachable after `answers` is followed by `silentMs` without replies. */
function silenceAfter(answers: readonly ReturnType<typeof answer>[], silentMs = 0): readonly string[] {
  const witnesses = new Witnesses();
  witnesses.silent(witnesses.genuine(answers, asked), asked, 0, true);
  witnesses.silent([], asked, 1000, true);
  return witnesses.silent([], asked, 1000 + silentMs, true);
}

describe('silence on a network', () => {
  it.each([
    ['where nobody ever answered', [], 0, []],
    ['where only a peer answered, for whichever of its addresses', [peer, peerElsewhere], 0, []],
    ['of everybody who answered', [client, gateway, peer], 0, [client.address, gateway.address]],
    ['of a single client at first', [client], 0, [client.address]],
    ['of a single client for long, which may be off', [client], HOUR_MS, []],
    ['of the gateway alone, for however long', [gateway], HOUR_MS, [gateway.address]],
  ])('%s', (_, answers, silentMs, expected) => {
    expect(silenceAfter(answers, silentMs)).toEqual(expected);
  });

  it('is none while a peer or any other host answers', () => {
    for (const other of [peer, gateway]) {
      const witnesses = new Witnesses();
      witnesses.silent([client, other], asked, 0, true);
      expect(witnesses.silent([other], asked, 1000, true)).toEqual([]);
    }
  });

  it('is not broken by a router that answers for others', () => {
    const witnesses = new Witnesses();
    const proxied = [answer(asked.ofNobody, 'gateway'), answer('10.1.0.2', 'gateway'), gateway];
    expect(witnesses.genuine(proxied, asked)).toEqual([gateway]);
    witnesses.silent([gateway], asked, 0, true);
    expect(witnesses.silent([], asked, 1000, false)).toEqual([gateway.address]);
  });
});
