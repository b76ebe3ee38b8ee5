/** What each part of the status screen needs to know about the terminal and the view. */
import type { Styles } from '../terminal/terminal.ts';

export interface ScreenOptions {
  readonly columns: number;
  readonly styles: Styles;
  /** Also shows the details of each problem, the fencing delay, how failures are detected, and every resource of a large cluster. */
  readonly showsDetails?: boolean;
}
