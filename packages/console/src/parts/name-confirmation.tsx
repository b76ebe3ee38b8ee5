/** The field in which the operator types a name, to confirm an action that causes a lasting outage or can lose data. */
import { texts } from '../texts/index.ts';

interface ConfirmationProperties {
  readonly name: string;
  readonly typed: string;
  readonly onInput: (typed: string) => void;
}

export const NameConfirmation = ({ name, typed, onInput }: ConfirmationProperties) => (
  <label>
    {texts().ask.type(name)}
    <input
      value={typed}
      autocomplete="off"
      autocapitalize="off"
      spellcheck={false}
      onInput={({ currentTarget }) => onInput(currentTarget.value)}
    />
  </label>
);
