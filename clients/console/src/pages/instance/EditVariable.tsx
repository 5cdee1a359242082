// Changes a variable of a scope, or adds one. It never overwrites a value that the user has not seen.
import { useState } from 'preact/hooks';
import { call, Problem, search } from '../../api/client';
import { parse } from '../../api/json';
import type { Masks, Variable } from '../../api/types';
import { isHiddenValue, isMasked, mayReplace } from '../../app/masks';
import { t } from '../../i18n/strings';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { pretty } from '../../ui/format';
import { merge } from '../../variables/merge';
import { pointAt, ValueField } from '../../variables/ValueField';
import { type Draft, draftOf, judge } from '../../variables/values';

export interface EditVariableProps {
  scopeKey: string;
  /** With its whole value, as JSON; none to add one. */
  variable?: { name: string; value: string };
  /** Of those that the scope has. */
  names?: string[];
  masks: Masks;
}

export function EditVariable({ scopeKey, variable, names = [], masks }: EditVariableProps) {
  const isHidden = !!variable && isHiddenValue(masks, variable.name, parse(variable.value));
  const [typedName, setName] = useState('');
  const [draft, setDraft] = useState<Draft>(() =>
    variable && !isHidden ? draftOf(parse(variable.value)) : { text: '' },
  );
  const [isChecked, setChecked] = useState(false);
  // The value that the draft is based on, and the one that a failed save has found instead.
  const [base, setBase] = useState(variable?.value);
  const [found, setFound] = useState<{ name: string; value: string }>();
  const name = variable?.name ?? typedName.trim();
  const conflict = found?.name === name ? found.value : undefined;
  const taken =
    conflict === undefined && names.includes(name) ? `The variable “${name}” already exists. Edit it instead.` : null;
  const isLocked = isMasked(masks, name) && !mayReplace(masks);
  const locked = isLocked ? 'This variable is masked for you, and you cannot set it.' : null;
  const faultOfName = variable ? null : name ? (taken ?? locked) : 'A name is required.';
  const verdict = conflict === undefined ? undefined : judge(draft);
  const merged =
    base && conflict && verdict && !verdict.fault ? merge(parse(base), verdict.value, parse(conflict)) : null;

  function takeMerged() {
    setDraft(draftOf(merged?.value));
    setBase(conflict);
    setFound(undefined);
  }

  function expecting(seen: string | undefined) {
    if (seen === undefined) return { expectedAbsent: [name] };
    // A masked value cannot be compared, and what is typed does not derive from it.
    return isHiddenValue(masks, name, parse(seen)) ? {} : { expectedVariables: { [name]: parse(seen) } };
  }

  async function readCurrent() {
    const filter = { scopeKey, name: { $eq: name } };
    return (await search<Variable>('variables', { filter, whole: true })).items[0]?.value;
  }

  async function save(form: HTMLFormElement) {
    const { value, fault, offset } = judge(draft);
    setChecked(true);
    if (faultOfName) pointAt(form.querySelector('input'));
    else if (fault) pointAt(form.querySelector('textarea'), offset);
    if (faultOfName || fault) return false;
    const seen = conflict ?? base;
    try {
      await call('PUT', `element-instances/${scopeKey}/variables`, {
        body: { variables: { [name]: value }, local: true, ...expecting(seen) },
      });
      return true;
    } catch (error) {
      const current = error instanceof Problem && error.status === 409 ? await readCurrent() : undefined;
      if (current === undefined || current === seen) throw error;
      setFound({ name, value: current });
      return false;
    }
  }

  return (
    <Dialog
      title={variable ? `Edit ${name}` : 'Add a variable'}
      wide={(variable?.value.length ?? 0) > 200}
      confirm={conflict === undefined ? 'Save' : 'Overwrite'}
      disabled={isHidden && (isLocked || !draft.text.trim())}
      done={`${name} saved`}
      onConfirm={save}
    >
      {!variable && (
        <Field
          label="Name"
          hint={
            name.includes('.') ? 'The dot becomes part of the name. To change a member, edit its variable.' : undefined
          }
          error={isChecked ? faultOfName : null}
        >
          <input value={typedName} onInput={({ currentTarget }) => setName(currentTarget.value)} />
        </Field>
      )}
      <ValueField
        label="Value"
        hint={t.variables.hint}
        masked={isHidden ? (isLocked ? 'locked' : 'replaceable') : undefined}
        leastRows={3}
        draft={draft}
        onChange={setDraft}
        isChecked={isChecked}
      />
      {conflict !== undefined && (
        <>
          <p class="problem" role="alert">
            {name} was {variable ? 'changed' : 'added'} while you were editing, so your value was not saved. It is now:
          </p>
          <pre class="value" tabIndex={0}>
            {pretty(conflict)}
          </pre>
          {merged && <Button onClick={takeMerged}>Combine both changes</Button>}
        </>
      )}
    </Dialog>
  );
}
