// Loads the code of a page.
import type { ComponentType } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { Problem } from '../api/client';
import type { PageProps, Route } from './routes';

const RETRY_MS = 1000;
const loaded = new Map<Route, ComponentType<PageProps>>();

/** The page, once it is loaded. Retries while the server is unreachable. */
export function usePage(route: Route | undefined) {
  const [outcome, setOutcome] = useState<{ route?: Route; failure?: Problem }>({});
  useLayoutEffect(() => {
    if (!route || loaded.has(route)) return;
    let isWanted = true;
    void (async () => {
      for (let isBack = false; isWanted; isBack = await isServerThere()) {
        const module = await route.load().catch(() => null);
        if (module) loaded.set(route, module.default);
        if (!isWanted) return;
        if (module) return setOutcome({ route });
        setOutcome({
          route,
          failure: new Problem(
            0,
            'No connection',
            'The server is not responding. The page opens automatically when the connection is restored.',
          ),
        });
        if (isBack) reloadOnce();
        await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
      }
    })();
    return () => void (isWanted = false);
  }, [route]);
  return { Content: route && loaded.get(route), failure: outcome.route === route ? outcome.failure : undefined };
}

const isServerThere = () =>
  fetch(location.pathname, { cache: 'no-store' }).then(
    (answer) => answer.ok,
    () => false,
  );

/** After an upgrade the files have other names, and some browsers never repeat an import that has failed. */
function reloadOnce() {
  if (history.state?.isReloaded) return;
  history.replaceState({ isReloaded: true }, '');
  location.reload();
}
