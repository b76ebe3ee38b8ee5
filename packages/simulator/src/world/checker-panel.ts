/**
 * The checkers of a simulation, indexed by the hooks that they implement.
 *
 * A run has dozens of checkers and hundreds of thousands of events, and each checker needs only a few kinds. Visiting
 * every checker for every event would cost more than the checks themselves.
 */
import type { Checker } from '../checkers/checker.ts';

/** The name of a checker hook. */
type Hook = Exclude<keyof Checker, 'property' | 'evaluations'>;

/** The checkers that implement the hook `Name`, in the order they were added. */
type Listeners<Name extends Hook> = Required<Pick<Checker, Name>>[];

const hears = <Name extends Hook>(checker: Checker, hook: Name): checker is Checker & Required<Pick<Checker, Name>> =>
  checker[hook] !== undefined;

export class CheckerPanel {
  readonly onConfiguration: Listeners<'onConfiguration'> = [];
  readonly onGroupConfiguration: Listeners<'onGroupConfiguration'> = [];
  readonly onStep: Listeners<'onStep'> = [];
  readonly onTick: Listeners<'onTick'> = [];
  readonly onTrace: Listeners<'onTrace'> = [];
  readonly onPacketArrived: Listeners<'onPacketArrived'> = [];
  readonly onPacketHandled: Listeners<'onPacketHandled'> = [];
  readonly onPacketAccepted: Listeners<'onPacketAccepted'> = [];
  readonly onMessage: Listeners<'onMessage'> = [];
  readonly onView: Listeners<'onView'> = [];
  readonly onSilence: Listeners<'onSilence'> = [];
  readonly onSynchronised: Listeners<'onSynchronised'> = [];
  readonly onSubmitted: Listeners<'onSubmitted'> = [];
  readonly onGroupDelivery: Listeners<'onGroupDelivery'> = [];
  readonly onGuest: Listeners<'onGuest'> = [];
  readonly onRelinked: Listeners<'onRelinked'> = [];
  readonly onSealed: Listeners<'onSealed'> = [];
  readonly onFed: Listeners<'onFed'> = [];
  readonly onEnded: Listeners<'onEnded'> = [];
  readonly isQuiet: Listeners<'isQuiet'> = [];
  readonly atEnd: Listeners<'atEnd'> = [];

  /** Registers the checker for every hook that it implements. Checkers are called in the order they were added. */
  add(checker: Checker): void {
    if (hears(checker, 'onConfiguration')) this.onConfiguration.push(checker);
    if (hears(checker, 'onGroupConfiguration')) this.onGroupConfiguration.push(checker);
    if (hears(checker, 'onStep')) this.onStep.push(checker);
    if (hears(checker, 'onTick')) this.onTick.push(checker);
    if (hears(checker, 'onTrace')) this.onTrace.push(checker);
    if (hears(checker, 'onPacketArrived')) this.onPacketArrived.push(checker);
    if (hears(checker, 'onPacketHandled')) this.onPacketHandled.push(checker);
    if (hears(checker, 'onPacketAccepted')) this.onPacketAccepted.push(checker);
    if (hears(checker, 'onMessage')) this.onMessage.push(checker);
    if (hears(checker, 'onView')) this.onView.push(checker);
    if (hears(checker, 'onSilence')) this.onSilence.push(checker);
    if (hears(checker, 'onSynchronised')) this.onSynchronised.push(checker);
    if (hears(checker, 'onSubmitted')) this.onSubmitted.push(checker);
    if (hears(checker, 'onGroupDelivery')) this.onGroupDelivery.push(checker);
    if (hears(checker, 'onGuest')) this.onGuest.push(checker);
    if (hears(checker, 'onRelinked')) this.onRelinked.push(checker);
    if (hears(checker, 'onSealed')) this.onSealed.push(checker);
    if (hears(checker, 'onFed')) this.onFed.push(checker);
    if (hears(checker, 'onEnded')) this.onEnded.push(checker);
    if (hears(checker, 'isQuiet')) this.isQuiet.push(checker);
    if (hears(checker, 'atEnd')) this.atEnd.push(checker);
  }
}
