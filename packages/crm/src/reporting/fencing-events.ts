/** The events of fencing and unfencing. In a failure, `reason` is the error of the fence agent. */
import { describeDuration, durationInWords, t } from '@nyx/foundation';
import { type Phrase, renderPhrase } from './phrases.ts';
import { event, ofNode, ofTarget } from './template.ts';

type Attempt = { target: string; device: string | null };

export const FENCING_EVENTS = {
  'fencing-delayed': event<{ by?: string; target: string; delayMs: number; reason: Phrase }>(
    'fencing-delayed',
    ({ by = t`the DC`, target, delayMs, reason }) =>
      t`${by} waits another ${describeDuration(delayMs)} before it fences ${target}: ${renderPhrase(reason)}`,
    ofTarget,
    ['by', 'delayMs'],
  ),
  'fencing-started': event<Attempt & { by: string; agent: string | null; action: string; attempt: number }>(
    'fencing-started',
    ({ by, target, device, agent, action, attempt }) =>
      t`${by} is fencing ${target} using ${device} (${agent}, ${action}, attempt ${attempt})`,
    ofTarget,
    ['by', 'attempt'],
  ),
  'fencing-succeeded': event<Attempt>(
    'fencing-succeeded',
    ({ target, device }) => t`${target} was fenced using ${device} (verified)`,
    ofTarget,
  ),
  'found-powered-off': event<Attempt>(
    'fencing-succeeded',
    ({ target, device }) => t`${target} counts as fenced: ${device} reports that it is powered off`,
    ofTarget,
  ),
  'fencing-failed': event<Attempt & { reason: Phrase }>(
    'fencing-failed',
    ({ target, device, reason }) => t`fencing of ${target} using ${device} failed: ${renderPhrase(reason)}`,
    ofTarget,
  ),
  'fencing-postponed': event<Attempt>(
    'fencing-failed',
    ({ target, device }) =>
      t`fencing of ${target} is postponed: ${device} responded after this node's turn in the fence race had ended`,
    ofTarget,
  ),
  'fencing-canceled': event<Attempt & { mayTakeEffect: boolean }>(
    'fencing-failed',
    ({ target, device, mayTakeEffect }) =>
      mayTakeEffect
        ? t`fencing of ${target} was canceled because ${target} responded; the order may have reached ${device}, so its outcome is unknown`
        : t`fencing of ${target} was canceled because ${target} responded; no order was sent to ${device}`,
    ofTarget,
  ),
  'fencing-disproved': event<Attempt>(
    'fencing-failed',
    ({ target, device }) =>
      device === null
        ? t`${target} was reported as off, but kept running; its resources may have been active on two nodes at once`
        : t`${device} reported ${target} as off, but ${target} kept running; its resources may have been active on two nodes at once`,
    ofTarget,
  ),
  'fabric-fencing-late': event<Attempt>(
    'fencing-failed',
    ({ target, device }) =>
      t`fabric fencing of ${target} using ${device} finished too late to count: ${target} may have been unfenced in the meantime`,
    ofTarget,
  ),
  'powered-on': event<Attempt>(
    'powered-on',
    ({ target, device }) => t`${target} was powered on again using ${device}`,
    ofTarget,
  ),
  'power-on-failed': event<Attempt & { reason: Phrase }>(
    'power-on-failed',
    ({ target, device, reason }) =>
      t`${target} could not be powered on again using ${device}: ${renderPhrase(reason)}. Power it on manually`,
    ofTarget,
  ),
  'unfit-fencing-decided': event<{ target: string; reason: Phrase }>(
    'node-unfit',
    ({ target, reason }) => t`${target} must be fenced: ${renderPhrase(reason)}`,
    ofTarget,
  ),
  'unfit-node-stays-off': event<{ target: string }>(
    'power-on-failed',
    ({ target }) =>
      t`${target} stays powered off, because it was fenced twice in a row as unfit. Repair ${target}, then power it on`,
    ofTarget,
  ),
  'power-on-withheld': event<{ target: string; probationMs: number }>(
    'power-on-failed',
    ({ target, probationMs }) =>
      t`${target} stays powered off: Nyx has already powered it on once, and it did not stay in the cluster for ${durationInWords(probationMs)}. Repair ${target}, then power it on`,
    ofTarget,
  ),
  'failover-test-aborted': event<{ target: string; reason: Phrase }>(
    'command',
    ({ target, reason }) =>
      t`the failover test was aborted because ${target} could not be powered off: ${renderPhrase(reason)}`,
    ofTarget,
  ),
  'measurement-aborted': event<{ target: string; device: string; reason: Phrase }>(
    'command',
    ({ target, device, reason }) =>
      t`${device} was not measured because it could not power off ${target}: ${renderPhrase(reason)}`,
    ofTarget,
  ),
  'unfencing-succeeded': event<{ node: string }>('unfencing-succeeded', ({ node }) => t`${node} was unfenced`, ofNode),
  'unfencing-failed': event<{ node: string; reason: Phrase }>(
    'unfencing-failed',
    ({ node, reason }) => t`unfencing of ${node} failed: ${renderPhrase(reason)}`,
    ofNode,
  ),
};
