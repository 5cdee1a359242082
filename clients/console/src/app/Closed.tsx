// Stands in place of a page that the user may not open.
import { t } from '../i18n/strings';
import { Empty } from '../ui/Empty';
import { places } from './entrance';
import { user } from './user';

export function Closed({ required }: { required: string }) {
  const { name, roles } = user();
  const who = t.shell.signedInAs(name ?? '', roles);
  if (places().length)
    return (
      <Empty title={t.shell.closed(required)}>
        {who} {t.shell.askForAccess}
      </Empty>
    );
  return (
    <Empty title={t.shell.allClosed}>
      {who} {t.shell.closed(required)}. {t.shell.askForAccess}
    </Empty>
  );
}
