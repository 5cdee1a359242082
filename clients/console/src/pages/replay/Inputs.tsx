// The inputs that a replay needed and the history lacks: what it assumed for each, and the user's answers.
import { useState } from 'preact/hooks';
import type { ReplayInput } from '../../api/types';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { count } from '../../ui/format';
import { Section } from '../../ui/Page';
import { Table } from '../../ui/Table';
import { VariablesField, variablesIn } from '../../variables/VariablesField';
import { type Answer, type Awaited, inputKey } from './answers';

const KINDS: Record<Awaited['kind'], { awaited: string; done: string }> = {
  JOB: { awaited: 'A job result', done: 'Completes' },
  LISTENER: { awaited: 'A listener', done: 'Completes' },
  USER_TASK: { awaited: 'A user', done: 'Completes' },
  MESSAGE: { awaited: 'A message', done: 'Arrives' },
  SIGNAL: { awaited: 'A signal', done: 'Arrives' },
};

interface InputsProps {
  inputs: ReplayInput[];
  /** Also those that no instance has used, so that they can be removed. */
  answers: Answer[];
  onChange: (answers: Answer[]) => void;
}

export function Inputs({ inputs, answers, onChange }: InputsProps) {
  const [asked, ask] = useState<Awaited>();
  const rows = new Map<string, Awaited>([...answers, ...inputs].map((one) => [inputKey(one), one]));
  const answerTo = (input: Awaited) => answers.find((one) => inputKey(one) === inputKey(input));
  const without = (input: Awaited) => answers.filter((one) => one !== answerTo(input));
  if (!rows.size) return null;
  return (
    <Section title="Inputs that were never recorded">
      <Table label="Inputs that were never recorded">
        <thead>
          <tr>
            <th>Element</th>
            <th>Waits for</th>
            <th class="number">Instances</th>
            <th>In this replay</th>
            <th>Actions</th>
          </tr>
        </thead>
        <tbody>
          {[...rows].map(([key, input]) => {
            const answer = answerTo(input);
            const uses = inputs.filter((one) => inputKey(one) === key);
            return (
              <tr key={key}>
                <td class="user-text">{input.name}</td>
                <td>{KINDS[input.kind].awaited}</td>
                <td class="number">{count(Math.max(0, ...uses.map((one) => one.count)))}</td>
                <td class="user-text">
                  <Treatment input={input} uses={uses} answer={answer} />
                </td>
                <td>
                  <div class="replay-actions">
                    <Button onClick={() => ask(input)}>{answer ? 'Change answer' : 'Answer'}</Button>
                    {answer && <Button onClick={() => onChange(without(input))}>Remove answer</Button>}
                  </div>
                </td>
              </tr>
            );
          })}
        </tbody>
      </Table>
      {asked && (
        <AnswerDialog
          input={asked}
          answer={answerTo(asked)}
          onAnswer={(answer) => onChange([...without(asked), answer])}
          onClose={() => ask(undefined)}
        />
      )}
    </Section>
  );
}

function Treatment({ input, uses, answer }: { input: Awaited; uses: ReplayInput[]; answer: Answer | undefined }) {
  const { done } = KINDS[input.kind];
  const stopped = uses.find((one) => one.source === 'NONE');
  const isContinued = uses.some((one) => one.source !== 'NONE');
  return (
    <>
      {answer ? (
        <div>
          Your answer: {answer.errorCode ? `throws the error ${answer.errorCode}` : done.toLowerCase()}{' '}
          {answer.variables === '{}' ? (
            'without variables'
          ) : (
            <>
              with <code class="replay-answer">{answer.variables}</code>
            </>
          )}
        </div>
      ) : (
        isContinued && <div>Assumed: {done.toLowerCase()} without variables. The default version waits for it too.</div>
      )}
      {stopped && (
        <strong>
          {isContinued ? `${count(stopped.count)} stop here` : 'The replay stops here'}, and tests nothing behind it.
        </strong>
      )}
    </>
  );
}

interface AnswerDialogProps {
  input: Awaited;
  answer: Answer | undefined;
  onAnswer: (answer: Answer) => void;
  onClose: () => void;
}

function AnswerDialog({ input, answer, onAnswer, onClose }: AnswerDialogProps) {
  const { processDefinitionId, elementId, kind, name } = input;
  const [errorCode, setErrorCode] = useState(answer?.errorCode ?? '');
  function confirm(form: HTMLFormElement) {
    const variables = JSON.stringify(variablesIn(form));
    onAnswer({ processDefinitionId, elementId, kind, name, variables, errorCode: errorCode.trim() });
  }
  return (
    <Dialog title={`Answer “${name}”`} confirm="Replay again" onConfirm={confirm} onClose={onClose}>
      <p class="quiet">Every instance that has no recorded input here gets this answer. Only your browser stores it.</p>
      <VariablesField initial={answer?.variables ?? ''} />
      {kind === 'JOB' && (
        <Field label="Error code" hint="Throws this BPMN error. Leave it empty to complete the job.">
          <input value={errorCode} onInput={(event) => setErrorCode(event.currentTarget.value)} />
        </Field>
      )}
    </Dialog>
  );
}
