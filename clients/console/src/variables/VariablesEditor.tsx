// Several variables to be edited, a field for each, and new ones to be added.
import type { Masks } from '../api/types';
import './variables.css';
import type { Ref } from 'preact';
import { useImperativeHandle, useRef, useState } from 'preact/hooks';
import { isHiddenValue, isMasked, mayReplace, NO_MASKS } from '../app/masks';
import { t } from '../i18n/strings';
import { Button } from '../ui/Button';
import { Field } from '../ui/Field';
import { pointAt, ValueField } from './ValueField';
import { type Draft, draftOf, judge } from './values';

/** What has been typed. It is plain JSON, so it can be kept and given back as `edits`. */
export interface Edits {
  changed: Record<string, Draft>;
  added: (Draft & { name: string })[];
}

export interface VariablesHandle {
  /** The variables that were changed or added; null if one is wrong, which then has the focus. */
  read(): Record<string, unknown> | null;
}

export interface VariablesEditorProps {
  /** Those there are, as `parse` of api/json gives them. */
  variables?: Record<string, unknown>;
  masks?: Masks;
  /** To begin with. */
  edits?: Edits;
  onChange?: (edits: Edits) => void;
  handle: Ref<VariablesHandle>;
}

export function VariablesEditor(props: VariablesEditorProps) {
  const { variables = {}, masks = NO_MASKS, edits: initial, onChange, handle } = props;
  const isLocked = (name: string) => isMasked(masks, name) && !mayReplace(masks);
  const hides = (name: string) => isHiddenValue(masks, name, variables[name]);
  const [edits, setEdits] = useState<Edits>(initial ?? { changed: {}, added: [] });
  const [isChecked, setChecked] = useState(false);
  const list = useRef<HTMLDivElement>(null);
  const { changed, added } = edits;
  const rows = Object.entries(variables).map(([name, value]) => {
    const isHidden = hides(name);
    const original: Draft = isHidden ? { text: '' } : draftOf(value);
    const draft = Object.hasOwn(changed, name) && !isLocked(name) ? changed[name]! : original;
    // An emptied field of a masked value means to keep it, also if the user has been allowed to see it since.
    const isKept = !draft.former && !draft.text.trim();
    return { ...(isKept && !isHidden ? original : draft), name, isWanted: !isKept && draft.text !== original.text };
  });
  const all = [...rows, ...added.map((one) => ({ ...one, name: one.name.trim(), isWanted: !!(one.name || one.text) }))];

  function change(some: Partial<Edits>) {
    setEdits({ ...edits, ...some });
    onChange?.({ ...edits, ...some });
  }

  function faultOfName(at: number) {
    const { name, isWanted } = all[at]!;
    if (at < rows.length || !isWanted) return null;
    if (!name) return t.common.nameRequired;
    if (isLocked(name)) return t.variables.cannotSet;
    return all.findIndex((one) => one.name === name) < at ? t.variables.exists(name) : null;
  }

  function read() {
    const wrong = all.findIndex((one, at) => faultOfName(at) || (one.isWanted && judge(one).fault));
    setChecked(wrong >= 0);
    if (wrong < 0) return Object.fromEntries(all.filter((one) => one.isWanted).map((it) => [it.name, judge(it).value]));
    const row = list.current?.children[wrong];
    if (faultOfName(wrong)) pointAt(row?.querySelector('input'));
    else pointAt(row?.querySelector('textarea'), judge(all[wrong]!).offset);
    return null;
  }
  useImperativeHandle(handle, () => ({ read }));

  function add() {
    change({ added: [...added, { name: '', text: '' }] });
    requestAnimationFrame(() => {
      if (!list.current?.contains(document.activeElement))
        list.current?.lastElementChild?.querySelector('input')?.focus();
    });
  }

  return (
    <div class="variables-editor">
      <div class="variables-rows" ref={list}>
        {rows.map(({ name, isWanted, ...draft }) => (
          <ValueField
            key={name}
            label={name}
            masked={isLocked(name) ? 'locked' : hides(name) ? 'replaceable' : undefined}
            draft={draft}
            isChecked={isChecked && isWanted}
            onChange={(next) => change({ changed: { ...changed, [name]: next } })}
          />
        ))}
        {added.map((one, at) => {
          const set = (some: object) => change({ added: added.with(at, { ...one, ...some }) });
          return (
            <div class="variables-new" key={at} role="group" aria-label={t.variables.added(at + 1)}>
              <Field label={t.common.name} error={isChecked ? faultOfName(rows.length + at) : null}>
                <input value={one.name} onInput={({ currentTarget }) => set({ name: currentTarget.value })} />
              </Field>
              <ValueField label={t.variables.value} draft={one} isChecked={isChecked} onChange={set} />
              <Button kind="plain" onClick={() => change({ added: added.toSpliced(at, 1) })}>
                {t.common.remove}
              </Button>
            </div>
          );
        })}
      </div>
      <div class="actions">
        <Button onClick={add}>{t.variables.add}</Button>
        {all.length > 0 && <span class="hint">{t.variables.hint}</span>}
      </div>
    </div>
  );
}
