// The dialogs that change, delete and copy a saved view or a dashboard.
import type { SavedView } from '../api/types';
import { t } from '../i18n/strings';
import { Button } from '../ui/Button';
import { Dialog, show } from '../ui/Dialog';
import { NameField, nameIn, SharingFields, sharingIn } from './fields';
import { createView, deleteView, updateView } from './useViews';

interface EditProps {
  title: string;
  view: SavedView;
  onDeleted?: () => void;
}

export const EditView = ({ title, view, onDeleted }: EditProps) => (
  <Dialog
    title={title}
    confirm={t.common.save}
    done={t.common.saved}
    onConfirm={(form) => updateView(view, { name: nameIn(form), ...sharingIn(form) })}
  >
    <NameField name={view.name} hint={view.isOwn ? undefined : t.views.ownedBy(view.owner ?? '')} />
    <SharingFields view={view} />
    <div>
      <Button onClick={() => show(<DeleteView view={view} onDeleted={onDeleted} />)}>{t.views.askToDelete}</Button>
    </div>
  </Dialog>
);

const DeleteView = ({ view, onDeleted }: Omit<EditProps, 'title'>) => (
  <Dialog
    title={t.views.deleteQuestion(view.name)}
    confirm={t.views.delete}
    done={t.views.deleted}
    danger
    onConfirm={() => deleteView(view).then(onDeleted)}
  >
    {view.visibility !== 'PRIVATE' && <p>{t.views.deleteShared}</p>}
  </Dialog>
);

export function CopyView({ view, onCopied }: { view: SavedView; onCopied: (copy: SavedView) => void }) {
  const { path, query, charts } = view;
  return (
    <Dialog
      title={t.views.copy}
      confirm={t.common.save}
      done={t.common.saved}
      onConfirm={(form) => createView({ name: nameIn(form), path, query, charts, ...sharingIn(form) }).then(onCopied)}
    >
      <NameField name={view.name} />
      <SharingFields />
    </Dialog>
  );
}
