/** A card with a title, a list of rows, and the `nyxctl` command that shows the same information. */
import type { ComponentChildren } from 'preact';

interface CardProperties {
  readonly title: string;
  readonly command: string;
  /** The text to show if there are no rows. */
  readonly empty: string;
  /** The rows; `undefined` while they are loading. */
  readonly children: readonly ComponentChildren[] | undefined;
}

export const Card = ({ title, command, empty, children }: CardProperties) => (
  <section class="card" aria-label={title} aria-busy={children === undefined}>
    <header>
      <h2>{title}</h2>
      <code>{command}</code>
    </header>
    <ul>{children?.length === 0 ? <li class="muted">{empty}</li> : children}</ul>
  </section>
);

interface CardRowProperties {
  readonly name: string;
  readonly detail?: string;
  readonly children?: ComponentChildren;
}

export const CardRow = ({ name, detail, children }: CardRowProperties) => (
  <li>
    <p class="subject">
      <b>{name}</b>
      {detail === undefined ? null : <small>{detail}</small>}
    </p>
    {children}
  </li>
);
