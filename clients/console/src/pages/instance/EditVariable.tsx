// Changes a variable of a scope, or adds one.
import { useState } from 'preact/hooks';
import { call } from '../../api/client';
import { parse } from '../../api/json';
import type { Masks } from '../../api/types';
import { isMasked, mayReplace } from '../../app/masks';
import { t } from '../../i18n/strings';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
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
  const isHidden = !!variable && isMasked(masks, variable.name);
  const [typedName, setName] = useState('');
  const [draft, setDraft] = useState<Draft>(() =>
    variable && !isHidden ? draftOf(parse(variable.value)) : { text: '' },
  );
  const [isChecked, setChecked] = useState(false);
  const name = variable?.name ?? typedName.trim();
  const taken = names.includes(name) ? `The variable “${name}” already exists. Edit it instead.` : null;
  const isLocked = isMasked(masks, name) && !mayReplace(masks);
  const locked = isLocked ? 'This variable is masked for you, and you cannot set it.' : null;
  const faultOfName = variable ? null : name ? (taken ?? locked) : 'A name is required.';

  async function save(form: HTMLFormElement) {
    const { value, fault, offset } = judge(draft);
    setChecked(true);
    if (faultOfName) pointAt(form.querySelector('input'));
    else if (fault) pointAt(form.querySelector('textarea'), offset);
    if (faultOfName || fault) return false;
    await call('PUT', `element-instances/${scopeKey}/variables`, {
      body: { variables: { [name]: value }, local: true },
    });
    return true;
  }

  return (
    <Dialog
      title={variable ? `Edit ${name}` : 'Add a variable'}
      wide={(variable?.value.length ?? 0) > 200}
      confirm="Save"
      disabled={isHidden && (isLocked || !draft.text.trim())}
      done={`${name} saved`}
      onConfirm={save}
    >
      {!variable && (
        <Field label="Name" error={isChecked ? faultOfName : null}>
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
    </Dialog>
  );
}
