// Filling in an open task, with a draft, and completing it.
import { useMemo, useRef, useState } from 'preact/hooks';
import { post } from '../../api/client';
import type { Task } from '../../api/types';
import { useCommand } from '../../app/command';
import { draftOf, removeDraft, saveDraft } from '../../app/drafts';
import { notify } from '../../app/notice';
import { type FormHandle, FormView } from '../../form/FormView';
import { usesVariable } from '../../form/references';
import { readSchema } from '../../form/schema';
import type { Variables } from '../../form/values';
import { t } from '../../i18n/strings';
import type { NoteDraft } from '../../notes/draft';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { DiscardQuestion } from '../../ui/Discard';
import { Time } from '../../ui/Time';
import { displayName } from '../../ui/UserName';
import { withoutTypeVariables } from '../../variables/type-variables';
import { type Edits, VariablesEditor, type VariablesHandle } from '../../variables/VariablesEditor';
import { claim, unlessOvertaken } from './assignments';
import { ChangedValues } from './ChangedValues';
import { type Change, changesOf, rebased } from './changes';
import { type Contents, readSeen, type Seen } from './contents';
import { me, named } from './identity';
import { Attachments, VariableList } from './Outcome';
import { lacksOn } from './permitted';
import { draftSubject, nameOf, waitsFor } from './task';

/** Of a form, or of the editor. */
export interface Typed {
  form?: Variables;
  edits?: Edits;
}

function useDraft(task: Task) {
  const subject = draftSubject(task);
  const [state, setState] = useState(() => ({ draft: draftOf<Typed>(me(), subject), isKept: true, round: 0 }));
  return {
    ...state,
    save(content: Typed) {
      const isKept = saveDraft(me(), subject, content);
      setState(({ round }) => ({ draft: { savedAt: new Date().toISOString(), content }, isKept, round }));
    },
    discard() {
      removeDraft(me(), subject);
      setState(({ round }) => ({ draft: null, isKept: true, round: round + 1 }));
    },
  };
}

/** The values that the user is shown. */
interface Shown extends Seen {
  /** The user's work in the form that had the values before these. */
  carried?: { entered: Variables; draft: Variables };
}

/** They stay while the user works, and are the latest again when one of the `inputs` changes. */
function useShown(latest: Seen, inputs: unknown[]) {
  const held = useMemo(() => ({ shown: latest as Shown }), inputs);
  const [updates, setUpdates] = useState(0);
  function update(shown: Shown) {
    held.shown = shown;
    setUpdates((count) => count + 1);
  }
  return { shown: held.shown, updates, update };
}

export function Work({ task, contents, note }: { task: Task; contents: Contents; note: NoteDraft }) {
  const { schema } = contents;
  const { draft, isKept, round, save, discard } = useDraft(task);
  const { run, busy } = useCommand();
  const form = useRef<FormHandle>(null);
  const editor = useRef<VariablesHandle>(null);
  const isJob = task.implementation === 'JOB';
  const isOthers = !!task.assignee && task.assignee !== me();
  const others = task.assignee && t.task.assignedTo(displayName(task.assignee));
  // Completing an unassigned task claims it first, if the user may claim it.
  const isClaimed = !task.assignee && !lacksOn(task, 'CLAIM_AND_COMPLETE');
  const lack = isClaimed ? undefined : lacksOn(task, 'COMPLETE');
  const refusal =
    (task.isSuspended ? t.task.suspended : undefined) ??
    lack ??
    (isOthers ? `${others} ${lacksOn(task, 'UPDATE') ? '' : t.task.claimFirst}`.trim() : undefined);
  const disabled = refusal ?? waitsFor(task);
  const { shown, updates, update } = useShown(contents, [round, schema, !refusal, t]);
  const { variables, masks, carried } = shown;
  const [changes, setChanges] = useState<Change[]>([]);
  const [question, setQuestion] = useState<'discard' | 'note'>();
  const closeQuestion = () => setQuestion(undefined);

  async function readEntries() {
    if (schema) return form.current?.submit();
    const entered = editor.current?.read();
    return entered && { variables: entered, memberUpdates: [], entered, draft: {} };
  }

  async function send() {
    const path = `tasks/${task.userTaskKey}`;
    const entries = await readEntries();
    if (!entries) return;
    const now = await readSeen(path);
    const components = schema && readSchema(schema, false);
    const isShown = (name: string) => !components || usesVariable(components, name);
    const found = changesOf(variables, now.variables, entries.entered, isShown);
    if (found.length) {
      // Conditions, validations and calculations have to follow the new values before anything is sent.
      update({
        ...now,
        carried: { entered: rebased(entries.entered, variables, now.variables), draft: entries.draft },
      });
      setChanges(found);
      return;
    }
    if (isClaimed)
      await claim(task).catch((problem: { status?: number }) => {
        // If the job is gone, the completion reports that.
        if (!isJob || problem.status !== 404) throw problem;
      });
    const { memberUpdates } = entries;
    const body = { variables: entries.variables, ...(memberUpdates.length && { memberUpdates }), completedBy: me() };
    await post(`${path}/completion`, body);
    removeDraft(me(), draftSubject(task));
    notify(t.task.completed(nameOf(task)));
  }
  const submit = () => named(() => run('', () => unlessOvertaken(task, send())));
  const complete = () => disabled || (note.text?.trim() ? setQuestion('note') : submit());
  async function saveNoteAndSubmit() {
    await note.save();
    // The completion has its own notices and moves the focus, so it starts once the dialog is gone.
    setTimeout(submit);
  }

  return (
    <div class="task-work">
      {refusal && (
        <div class="task-locked">
          <span class="user-text">{refusal}</span>
        </div>
      )}
      {!schema && <MissingForm task={task} />}
      {schema && (
        <FormView
          key={`${round}/${updates}`}
          schema={schema}
          variables={variables}
          masks={masks}
          entered={carried?.entered}
          draft={carried?.draft ?? draft?.content.form}
          readOnly={!!refusal}
          onChange={(values) => save({ form: values })}
          onSubmit={complete}
          handle={form}
        />
      )}
      {!schema && <Attachments variables={variables} />}
      {!schema && !refusal && (
        <VariablesEditor
          key={round}
          variables={withoutTypeVariables(variables)}
          masks={masks}
          edits={draft?.content.edits}
          onChange={(edits) => save({ edits })}
          handle={editor}
        />
      )}
      <div class="actions">
        <Button kind="primary" disabled={disabled} busy={busy} onClick={complete}>
          {t.task.complete}
        </Button>
        {draft && (
          <>
            <Button kind="plain" onClick={() => setQuestion('discard')}>
              {t.task.discardDraft}
            </Button>
            {isKept ? (
              <span class="hint">
                {t.task.draftSaved} <Time iso={draft.savedAt} />
              </span>
            ) : (
              <span class="hint wrong">{t.task.draftNotSaved}</span>
            )}
          </>
        )}
      </div>
      {isJob && <p class="hint">{t.task.jobBased}</p>}
      {(schema || refusal) && (
        <VariableList title={t.task.variables} variables={refusal ? contents.variables : variables} isOpen={!schema} />
      )}
      {question === 'discard' && <DiscardQuestion onDiscard={discard} onClose={closeQuestion} />}
      {question === 'note' && (
        <Dialog
          title={t.task.unsavedNoteQuestion}
          confirm={t.task.saveNoteAndComplete}
          onConfirm={saveNoteAndSubmit}
          onClose={closeQuestion}
        >
          <p class="user-text">{note.text}</p>
        </Dialog>
      )}
      {changes.length > 0 && (
        <ChangedValues changes={changes} busy={busy} onConfirm={() => void complete()} onClose={() => setChanges([])} />
      )}
    </div>
  );
}

function MissingForm({ task: { externalFormReference: reference, formKey } }: { task: Task }) {
  if (formKey || reference?.startsWith('camunda-forms:')) return <p class="task-locked">{t.task.formMissing}</p>;
  if (!reference) return null;
  return (
    <p class="user-text">
      {t.task.externalForm}{' '}
      {/^https?:\/\//.test(reference) ? (
        <a href={reference} target="_blank" rel="noreferrer noopener">
          {reference}
        </a>
      ) : (
        reference
      )}
    </p>
  );
}
