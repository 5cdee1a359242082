// Loads an editor or a panel, and keeps its failure from the rest of the page.
import type { ComponentType } from 'preact';
import { useEffect, useErrorBoundary, useState } from 'preact/hooks';
import { explain } from '../../api/client';
import { Loading } from '../../ui/Empty';
import type { Load } from './parts';

export function Part<Props extends object>({ load, props }: { load: Load<Props>; props: Props }) {
  const [loaded, setLoaded] = useState<{ Content?: ComponentType<Props>; failure?: unknown }>({});
  const [error] = useErrorBoundary((error) => console.error(error));
  useEffect(() => {
    load().then(
      (module) => setLoaded({ Content: module.default }),
      (failure: unknown) => setLoaded({ failure }),
    );
  }, [load]);
  if (error || loaded.failure)
    return (
      <p class="problem user-text" role="alert">
        This part of the editor has failed. Reload the page to try again. {explain(error ?? loaded.failure)}
      </p>
    );
  return loaded.Content ? <loaded.Content {...props} /> : <Loading />;
}
