/** Displays the commands that the manager has marked in its messages. */
import type { NextStep } from '@nyx/contract';
import { instructionsOf, spansOf, withoutCommandMarks } from '@nyx/foundation/commands';
import { type ComponentChildren, Fragment, options } from 'preact';
import { useState } from 'preact/hooks';
import { texts } from '../texts/index.ts';

const withCode = (message: string): ComponentChildren =>
  spansOf(message).map(({ kind, text }) => (kind === 'prose' ? text : <code class="inline">{text}</code>));

/** From now on, each text shows its marked commands as code. A message can appear on any screen. */
export function showCommandsAsCode(): void {
  const next = options.vnode;
  options.vnode = (vnode) => {
    // Preact makes a node of each text, whether an element, a fragment or a component has it. Its props are the text.
    const props: Record<string, unknown> | string = vnode.props;
    if (typeof props === 'string') {
      if (withoutCommandMarks(props) !== props)
        Object.assign(vnode, { type: Fragment, props: { children: withCode(props) } });
    } else if (typeof vnode.type === 'string')
      for (const [name, value] of Object.entries(props))
        if (name !== 'children' && typeof value === 'string') props[name] = withoutCommandMarks(value);
    next?.(vnode);
  };
}

type Step = NextStep['steps'][number];

function CommandLine({ line, hosts }: Step['commands'][number]) {
  const t = texts().problems;
  const [copied, setCopied] = useState<string | null>(null);
  const label = copied === line ? t.copied : t.copy;
  const copy = async (): Promise<void> => {
    await navigator.clipboard.writeText(line);
    setCopied(line);
  };
  return (
    <div class="command-line">
      {hosts.length > 0 ? <span class="muted">{t.runOn(hosts.join(', '))}</span> : null}
      <code>{line}</code>
      <button type="button" class="quiet" aria-label={`${label}: ${line}`} onClick={copy}>
        {label}
      </button>
    </div>
  );
}

function StepBody({ text, commands }: Step) {
  return instructionsOf(text).map((instruction, index) => {
    const command = commands[index];
    return (
      <Fragment key={index}>
        <p>{instruction.text}</p>
        {command ? <CommandLine {...command} /> : null}
      </Fragment>
    );
  });
}

/** Shows a next step. Each command has its hosts and a copy button, and the steps of a procedure are numbered. */
export function Steps({ steps }: Pick<NextStep, 'steps'>) {
  return (
    <ol class="next-steps" data-numbered={steps.length > 1}>
      {steps.map((step) => (
        <li key={step.text}>
          <StepBody {...step} />
        </li>
      ))}
    </ol>
  );
}
