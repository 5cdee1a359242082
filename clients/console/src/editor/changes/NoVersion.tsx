import { explain } from '../../api/client';
import { Loading } from '../../ui/Empty';
import type { useVersions } from './versions';

/** Stands in for a difference while there is no version to compare with. */
export function NoVersion({ versions, error }: Pick<ReturnType<typeof useVersions>, 'versions' | 'error'>) {
  if (error) return <p class="problem user-text">The deployed version cannot be read. {explain(error)}</p>;
  return versions?.length === 0 ? (
    <p class="quiet">No version with this ID is deployed, or you may not read it.</p>
  ) : (
    <Loading />
  );
}
