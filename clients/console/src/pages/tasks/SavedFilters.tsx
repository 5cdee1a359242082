// Choosing, saving and deleting named filters.
import { useState } from 'preact/hooks';
import { go, to, useAddress } from '../../app/address';
import { t } from '../../i18n/strings';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { deleteFilter, savedFilters, saveFilter, viewOf } from './saved-filters';

const MOST_NAME_CHARACTERS = 60;

export function SavedFilters() {
  const view = viewOf(useAddress().query);
  const [, redraw] = useState({});
  const filters = savedFilters();
  const current = filters.find((one) => one.view === view);

  function open(name: string) {
    const chosen = filters.find((one) => one.name === name);
    go(to('tasks', new URLSearchParams(chosen?.view)));
  }
  function save(form: HTMLFormElement) {
    const name = String(new FormData(form).get('name')).trim();
    if (!name) throw new Error(t.common.nameRequired);
    saveFilter({ name, view });
    redraw({});
  }
  function remove(name: string) {
    deleteFilter(name);
    redraw({});
  }

  return (
    <>
      {filters.length > 0 && (
        <select
          aria-label={t.savedFilters.title}
          value={current?.name ?? ''}
          onChange={(event) => open(event.currentTarget.value)}
        >
          <option value="">{t.savedFilters.title}</option>
          {filters.map(({ name }) => (
            <option key={name} value={name}>
              {name}
            </option>
          ))}
        </select>
      )}
      {current ? (
        <Button kind="plain" onClick={() => show(<Delete name={current.name} onConfirm={remove} />)}>
          {t.savedFilters.delete}
        </Button>
      ) : (
        <Button kind="plain" onClick={() => show(<Save onConfirm={save} />)}>
          {t.savedFilters.save}
        </Button>
      )}
    </>
  );
}

const Save = ({ onConfirm }: { onConfirm: (form: HTMLFormElement) => void }) => (
  <Dialog title={t.savedFilters.save} confirm={t.common.save} done={t.savedFilters.saved} onConfirm={onConfirm}>
    <Field label={t.common.name} hint={t.savedFilters.hint}>
      <input name="name" maxLength={MOST_NAME_CHARACTERS} autocomplete="off" required />
    </Field>
  </Dialog>
);

const Delete = ({ name, onConfirm }: { name: string; onConfirm: (name: string) => void }) => (
  <Dialog
    title={t.savedFilters.deleteQuestion(name)}
    confirm={t.savedFilters.delete}
    done={t.savedFilters.deleted}
    danger
    onConfirm={() => onConfirm(name)}
  />
);
