// Opens, saves and shares named views of the current list. A view is the query of the page's address.
import { useState } from 'preact/hooks';
import { explain } from '../api/client';
import type { SavedView } from '../api/types';
import { go, to, useAddress } from '../app/address';
import { t } from '../i18n/strings';
import { Button } from '../ui/Button';
import { Dialog, show } from '../ui/Dialog';
import { savedQuery } from './api';
import { CopyView, EditView } from './dialogs';
import { NameField, nameIn, SharingFields, sharingIn, ViewChoice } from './fields';
import { createView, updateView, useViews } from './useViews';

export function SavedViews() {
  const address = useAddress();
  const path = address.path[0] ?? '';
  const query = savedQuery(address.query);
  const { data, error } = useViews(path);
  const [openedKey, setOpenedKey] = useState<string>();
  const views = data ?? [];
  const opened = views.find((one) => one.savedViewKey === openedKey);
  const current = [opened, ...views].find((one) => one && savedQuery(one.query) === query);

  /** A view supplies only the query, so it cannot lead away from this page. */
  function open(view: SavedView) {
    setOpenedKey(view.savedViewKey);
    go(to(path, new URLSearchParams(savedQuery(view.query))));
  }

  const askToSave = () =>
    show(<SaveView path={path} query={query} views={views} name={opened?.isOwn ? opened.name : ''} onSaved={open} />);

  return (
    <>
      {views.length > 0 && <ViewChoice label={t.views.title} views={views} chosen={current} onChoose={open} />}
      {!current && (
        <Button kind="plain" busy={!data && !error} disabled={!data && !!error && explain(error)} onClick={askToSave}>
          {t.views.save}
        </Button>
      )}
      {current && !current.isOwn && (
        <Button kind="plain" onClick={() => show(<CopyView view={current} onCopied={open} />)}>
          {t.views.copy}
        </Button>
      )}
      {current?.canChange && (
        <Button kind="plain" onClick={() => show(<EditView title={t.views.edit} view={current} />)}>
          {t.views.edit}
        </Button>
      )}
    </>
  );
}

interface SaveProps {
  path: string;
  query: string;
  views: SavedView[];
  name: string;
  onSaved: (view: SavedView) => void;
}

/** Under the name of one of the user's views, it replaces that view's filters and keeps its sharing. */
function SaveView({ path, query, views, name, onSaved }: SaveProps) {
  const [typed, setTyped] = useState(name);
  const replaced = views.find((one) => one.isOwn && one.name === typed);
  const save = (form: HTMLFormElement) =>
    replaced ? updateView(replaced, { query }) : createView({ name: nameIn(form), path, query, ...sharingIn(form) });
  const replacing = replaced?.visibility === 'PRIVATE' ? t.views.replaces : t.views.replacesShared;
  return (
    <Dialog
      title={t.views.save}
      confirm={replaced ? t.views.replace : t.common.save}
      done={t.views.saved}
      onConfirm={(form) => save(form).then(onSaved)}
    >
      <NameField name={name} hint={replaced ? replacing : t.views.hint} onInput={setTyped} />
      {!replaced && <SharingFields />}
    </Dialog>
  );
}
