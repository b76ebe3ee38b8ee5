/** Draws the fields of a form, each with its help and its problems. */
import { to } from '@nyx/api/requests';
import type { FieldProblem, InstalledAgents } from '@nyx/contract';
import { useId, useState } from 'preact/hooks';
import { ApiError } from '../session.ts';
import { formTexts } from '../texts/forms.ts';
import { listItems } from './entry-form.ts';
import { type FormField, fieldOfProblem } from './form-model.ts';
import { Pending, ProblemText, useLoaded } from './review.tsx';

const MATCHES_MAX = 8;
const VERBATIM = { autocomplete: 'off', autocapitalize: 'off', spellcheck: false } as const;

interface FieldsProperties {
  readonly fields: readonly FormField[];
  readonly problems: readonly FieldProblem[];
  /** The list to search, and the agents to offer first. */
  readonly agents: { readonly kind: keyof InstalledAgents; readonly used: readonly string[] };
  readonly enter: (key: string, value: string) => void;
}

interface ControlProperties extends Pick<FieldsProperties, 'agents'> {
  readonly field: FormField;
  readonly common: { id: string; 'aria-describedby': string; 'aria-invalid': boolean };
  readonly enter: (value: string) => void;
}

function AgentSearch({ field, common, agents, enter }: ControlProperties) {
  const t = formTexts();
  const installed = useLoaded(to('GET agents'));
  const [search, setSearch] = useState('');
  const names = installed === null || installed instanceof ApiError ? [] : installed[agents.kind];
  // An input method may produce full-width letters.
  const typed = search.normalize('NFKC').trim();
  const words = typed.toLowerCase().split(/\s+/);
  const found = [...new Set([...agents.used, ...names.filter((name) => name.startsWith('ocf:')), ...names])].filter(
    (name) => words.every((word) => name.toLowerCase().includes(word)),
  );
  // The instances of a systemd template unit are not listed.
  const matches = found.length === 0 && /^\w+:\S+$/.test(typed) ? [typed] : found;
  const choose = (name: string): void => {
    enter(name);
    document.getElementById(common.id)?.closest('form')?.focus();
  };
  return (
    <>
      <input
        {...common}
        {...VERBATIM}
        type="search"
        placeholder={t.searchAgents}
        value={field.value || search}
        onInput={({ currentTarget }) => {
          setSearch(currentTarget.value);
          enter('');
        }}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || event.isComposing || field.value !== '') return;
          event.preventDefault();
          enter(matches[0] ?? '');
        }}
      />
      {field.value === '' ? (
        <div class="matches">
          {matches.slice(0, (typed === '' && new Set(agents.used).size) || MATCHES_MAX).map((name) => (
            <button key={name} type="button" onClick={() => choose(name)}>
              {name}
            </button>
          ))}
          {installed === null || installed instanceof ApiError ? (
            <Pending error={installed} />
          ) : (
            <small role="status">{t.matches(found.length)}</small>
          )}
        </div>
      ) : null}
    </>
  );
}

function NodeChecks({ field, common, enter }: ControlProperties) {
  const chosen = listItems(field.value);
  const toggle = (node: string): void => {
    const next = chosen.includes(node) ? chosen.filter((each) => each !== node) : [...chosen, node];
    enter(next.length === 0 ? '' : `[${next.join(', ')}]`);
  };
  return (
    <fieldset aria-label={field.label}>
      {field.choices?.map(([node]) => (
        <label key={node}>
          <input
            {...common}
            id={common.id + node}
            type="checkbox"
            checked={chosen.includes(node)}
            onChange={() => toggle(node)}
          />
          {node}
        </label>
      ))}
    </fieldset>
  );
}

function Control(properties: ControlProperties) {
  const t = formTexts();
  const { field, common, enter } = properties;
  const { control, choices, value, fallback, isRequired } = field;
  if (control === 'agent') return <AgentSearch {...properties} />;
  if (control === 'nodes') return <NodeChecks {...properties} />;
  const placeholder = fallback ? t.fallback(fallback) : '';
  const onInput = ({ currentTarget }: { currentTarget: { value: string } }): void => enter(currentTarget.value);
  const all = { ...common, value, onInput, 'aria-required': isRequired };
  if (control === 'password') return <input {...all} type="password" autocomplete="new-password" />;
  if (!choices) return <input {...all} {...VERBATIM} placeholder={placeholder} />;
  return (
    <select {...all}>
      {choices.map(([each, label]) => (
        <option key={each} value={each}>
          {label || placeholder || (isRequired ? t.choose : t.notSet)}
        </option>
      ))}
    </select>
  );
}

function FieldView({
  field,
  problems,
  agents,
  enter,
}: Omit<FieldsProperties, 'fields'> & { readonly field: FormField }) {
  const t = formTexts();
  const id = useId();
  const { label, type, help, details } = field;
  const common = {
    id,
    'aria-describedby': `${id}-notes`,
    'aria-invalid': problems.some(({ severity }) => severity === 'error'),
  };
  const marks = [field.isRequired && t.required, (type === 'integer' || type === 'duration') && t.types[type]];
  return (
    <div class="field">
      <div>
        <label for={id}>{label}</label>
        <small>{marks.filter(Boolean).join(' · ')}</small>
      </div>
      <Control field={field} common={common} agents={agents} enter={(value) => enter(field.key, value)} />
      <div id={`${id}-notes`}>
        {problems.map((problem) => (
          <ProblemText key={problem.message} problem={problem} />
        ))}
        {help && details && details !== help ? (
          <details>
            <summary>{help}</summary>
            <span lang="en">{details}</span>
          </details>
        ) : (
          help || details
        )}
      </div>
    </div>
  );
}

export function FieldViews({ fields, problems, ...rest }: FieldsProperties) {
  const problemsAt = (field?: FormField) => problems.filter((problem) => fieldOfProblem(fields, problem) === field);
  const viewsIn = (fold?: string) =>
    fields
      .filter((field) => field.fold === fold)
      .map((field) => <FieldView key={field.key} {...rest} field={field} problems={problemsAt(field)} />);
  return (
    <>
      {viewsIn()}
      {Object.entries(formTexts().folds).map(([fold, title]) =>
        viewsIn(fold).length === 0 ? null : (
          <details key={fold} class="more-fields">
            <summary>{title}</summary>
            {viewsIn(fold)}
          </details>
        ),
      )}
      {problemsAt().map((problem) => (
        <ProblemText key={problem.message} problem={problem} />
      ))}
    </>
  );
}
