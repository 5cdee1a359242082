import { zone } from '../app/preferences';
import { useStore } from '../app/store';
import { when } from './format';

/** A time, local or in UTC as the user has chosen, and in full as its title. */
export function Time({ iso }: { iso: string | null | undefined }) {
  const isUtc = useStore(zone) === 'utc';
  if (!iso) return <span class="quiet">–</span>;
  return (
    <time dateTime={iso} title={isUtc ? new Date(iso).toUTCString() : new Date(iso).toString()}>
      {when(iso)}
    </time>
  );
}
