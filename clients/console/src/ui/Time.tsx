import { zone } from '../app/preferences';
import { useStore } from '../app/store';
import { inFull, when } from './format';

/** A time, local or in UTC as the user has chosen, and in full as its title. */
export function Time({ iso }: { iso: string | null | undefined }) {
  useStore(zone);
  if (!iso) return <span class="quiet">–</span>;
  return (
    <time dateTime={iso} title={inFull(iso)}>
      {when(iso)}
    </time>
  );
}
