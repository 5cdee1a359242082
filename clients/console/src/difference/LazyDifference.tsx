// Loads the code and the styles of `FileDifference` when it is first shown.
import { explain } from '../api/client';
import { useLive } from '../app/live';
import { Loading } from '../ui/Empty';
import type { FileDifferenceProps } from './FileDifference';

export function LazyDifference(props: FileDifferenceProps) {
  const { data, error } = useLive(() => import('./FileDifference'), [], { concerns: () => false, quiet: true });
  if (data) return <data.default {...props} />;
  return error ? <p class="problem user-text">{explain(error)}</p> : <Loading />;
}
