/** A subject with its rows, and the line of `nyxctl` that tells the same. */
import type { ComponentChildren } from 'preact';

interface CardProperties {
  readonly title: string;
  readonly command: string;
  /** What is said in the place of no rows. */
  readonly empty: string;
  /** `undefined` while they are not known. */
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
