// The newest entries of the audit log about one thing.
import './audit.css';
import { search } from '../api/client';
import type { AuditLog } from '../api/types';
import { useLive } from '../app/live';
import { t } from '../i18n/strings';
import { Loading } from '../ui/Empty';
import { count } from '../ui/format';
import { PageLink } from '../ui/PageLink';
import { PAGE } from '../ui/Table';
import { Time } from '../ui/Time';
import { useErasures } from './erasures';
import { Actor, OperationLink, Outcome } from './parts';
import { action, details } from './wording';

interface Props {
  /** What is searched, such as `audit-logs`. */
  source: string;
  filter?: Record<string, unknown>;
  /** The link to all of them. */
  all: string;
}

export function RecentEntries({ source, filter, all }: Props) {
  const sort = [{ field: 'auditLogKey', order: 'DESC' as const }];
  const { data, error } = useLive(
    (signal) => search<AuditLog>(source, { filter, sort, limit: PAGE, signal }),
    [source, JSON.stringify(filter)],
    { poll: true, concerns: () => false },
  );
  const isErasure = useErasures(data?.items ?? []);
  if (!data) return error ? null : <Loading />;
  if (!data.items.length) return <p class="quiet audit-none">{t.audit.none}</p>;
  return (
    <>
      <ol class="audit-entries" aria-label={t.audit.entries}>
        {data.items.map((entry) => (
          <li key={entry.auditLogKey}>
            <span class="user-text">
              <strong>{action(entry, isErasure(entry))}</strong> {details(entry, isErasure(entry))}{' '}
              {entry.result === 'FAIL' && <Outcome entry={entry} />}
            </span>
            <span class="quiet user-text">
              <Actor entry={entry} isNamed />, <Time iso={entry.timestamp} /> <OperationLink entry={entry} />
            </span>
          </li>
        ))}
      </ol>
      {data.page.totalItems > PAGE && (
        <p class="hint">
          Showing the latest {PAGE} of <PageLink href={all}>{count(data.page.totalItems)} entries</PageLink>.
        </p>
      )}
    </>
  );
}
