// Repeats, in the confirmation of a batch, how its filter was read.
import { describeFilter } from './reading';

export function FilterReading({ filter }: { filter: object }) {
  const lines = describeFilter(filter);
  if (!lines.length) return <p>No filter is set, so everything is selected.</p>;
  return (
    <>
      <p>{lines.length > 1 ? 'Selected by this filter (all conditions must match):' : 'Selected by this filter:'}</p>
      <ul class="user-text" aria-label="Filter conditions">
        {lines.map((line, at) => (
          <li key={at}>{line}</li>
        ))}
      </ul>
    </>
  );
}
