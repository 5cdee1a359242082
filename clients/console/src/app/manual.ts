// Finds the manual, which the broker of a release serves.
import { useEffect, useState } from 'preact/hooks';

async function findManual() {
  const { manual } = (await (await fetch('console/settings.json')).json()) as { manual?: string };
  // The manual's addresses are absolute, so it does not work below a proxy's prefix that is not the context path.
  return manual?.startsWith(location.pathname) ? manual : undefined;
}

/** The path of the manual's start page, which ends with a slash. Undefined if there is no manual to link to. */
export function useManual() {
  const [manual, setManual] = useState<string>();
  useEffect(() => void findManual().then(setManual, () => setManual(undefined)), []);
  return manual;
}
