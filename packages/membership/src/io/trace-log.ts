/** Writes the state machines' trace events to the log, with a level and a message for each type. */
import type { Log, LogLevel } from '@nyx/foundation';
import type { LinksTrace } from '../core/links/links-io.ts';
import type { RingTrace } from '../core/ring/effects.ts';

/** The log messages for the trace events that operators should see. All other events are logged at debug level. */
const SENTENCES: Readonly<Partial<Record<(LinksTrace | RingTrace)['type'], readonly [LogLevel, string]>>> = {
  'link-up': ['info', 'link is up'],
  'link-down': ['warn', 'link is down'],
  'multicast-active': ['info', 'multicast reaches the peer'],
  'multicast-failed': ['warn', 'multicast does not reach the peer, so this node sends it unicast'],
  'failed-to-receive': ['warn', 'the peer receives heartbeats but no messages; check the MTU with nyxctl doctor'],
  'session-accepted': ['info', 'authenticated a new peer session'],
  stalled: ['warn', 'the ring process stalled'],
  installed: ['info', 'a new ring has formed'],
  'token-late': ['warn', 'the ring token is late'],
  // Every start and merge waits briefly. The ring's store warns if the write is slow.
  'reservation-pending': ['debug', 'waiting for the reserved ring sequence numbers to be written to disk'],
  'wait-for-all-ended': ['warn', 'wait-for-all was canceled: quorum no longer waits for all nodes'],
  merge: ['info', 'merging with another ring'],
};

/** Logs one trace event. */
export function logTrace(log: Log, trace: LinksTrace | RingTrace): void {
  const { type, ...fields } = trace;
  switch (trace.type) {
    case 'peer-refused': {
      const peer = 'peer' in trace ? trace.peer : `node ${trace.node}`;
      log.log('warn', `refused ${peer}: ${trace.reason}`, fields);
      return;
    }
    case 'duplicate-node':
      log.log('error', trace.reason, { peer: trace.peer });
      return;
    case 'local-address':
      if (trace.problem === null) log.log('info', 'the local address of a link is usable again', fields);
      else log.log('warn', `a link cannot be used: ${trace.problem}`, fields);
      return;
    default: {
      const [level, sentence] = SENTENCES[type] ?? ['debug', `ring: ${type}`];
      log.log(level, sentence, fields);
    }
  }
}
