// Explains why a search by a masked variable finds nothing.
import { useLive } from '../app/live';
import { isMasked, readMasks } from '../app/masks';
import { t } from '../i18n/strings';

/** @param variables the member of that name in a search's filter, if it has one */
export function MaskedNote({ variables }: { variables: unknown }) {
  const terms = (Array.isArray(variables) ? variables : []) as { name?: string; path?: string }[];
  // A path names a variable with dots in its name, or leads into an object.
  const names = terms.flatMap(({ name, path = '' }) => name ?? [path, path.split('.')[0]!]);
  const { data: masks } = useLive(async (signal) => (names.length ? readMasks(signal) : null), [names.join()], {
    concerns: () => false,
    quiet: true,
  });
  const masked = names.find((name) => masks && isMasked(masks, name));
  if (!masked) return null;
  return (
    <p class="problem user-text" role="status">
      {t.filters.masked(masked)}
    </p>
  );
}
