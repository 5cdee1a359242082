// The difference between a draft and its latest deployed version, for the Deploy dialog.
import { explain } from '../../api/client';
import FileDifference from '../../difference/FileDifference';
import { Loading } from '../../ui/Empty';
import type { Editing } from '../editing';
import { useVersions } from './versions';

/** Stands in for a difference while there is no version to compare with. */
export function NoVersion({ versions, error }: Pick<ReturnType<typeof useVersions>, 'versions' | 'error'>) {
  if (error) return <p class="problem user-text">The deployed version cannot be read. {explain(error)}</p>;
  return versions?.length === 0 ? (
    <p class="quiet">No version with this ID is deployed, or you may not read it.</p>
  ) : (
    <Loading />
  );
}

export default function ChangeSummary({ editing }: { editing: Editing }) {
  const { versions, version, titleOf, text, error } = useVersions(editing);
  if (error || !version || !text) return <NoVersion versions={versions} error={error} />;
  return (
    <FileDifference kind={editing.kind} before={text} after={editing.draft.text} titles={[titleOf(version), 'Draft']} />
  );
}
