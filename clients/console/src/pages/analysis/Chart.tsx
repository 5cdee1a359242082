import { useEffect, useRef, useState } from 'preact/hooks';
import { explain } from '../../api/client';
import { theme, zone } from '../../app/preferences';
import { useStore } from '../../app/store';
import type { Plotted } from './plot';

function useIsSystemDark() {
  const [isDark, setDark] = useState(() => matchMedia('(prefers-color-scheme: dark)').matches);
  useEffect(() => {
    const media = matchMedia('(prefers-color-scheme: dark)');
    const follow = () => setDark(media.matches);
    media.addEventListener('change', follow);
    return () => media.removeEventListener('change', follow);
  }, []);
  return isDark;
}

/** A picture, for which screen readers get `summary`. */
export function Chart({ summary, ...plotted }: Plotted & { summary: string }) {
  const place = useRef<HTMLDivElement>(null);
  const [failure, setFailure] = useState('');
  const isUtc = useStore(zone) === 'utc';
  const inputs = [JSON.stringify(plotted), isUtc, useStore(theme), useIsSystemDark()];
  useEffect(() => {
    const drawn = import('./plot')
      .then(({ plot }) => place.current && plot(place.current, plotted, isUtc))
      .catch((error) => setFailure(explain(error)));
    return () => void drawn.then((erase) => erase?.());
  }, inputs);
  if (failure) return <p class="problem">The chart cannot be displayed. {failure}</p>;
  return <div class="analysis-chart" role="img" aria-label={summary} ref={place} />;
}
