// Lists, in the confirmation of a change, what it selects and why.
import { useState } from 'preact/hooks';
import type { ChangeMatch } from '../api/types';
import { count, words } from '../ui/format';

const SHOWN = 100;

export function Matches({ matches, total }: { matches: ChangeMatch[]; total: number }) {
  const [isOpen, setOpen] = useState(false);
  const shown = matches.slice(0, SHOWN);
  if (!shown.length) return null;
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>Matches</summary>
      {isOpen && (
        <ul class="user-text" aria-label="Matches">
          {shown.map(({ type, key, processDefinitionId, reasons }) => (
            <li key={type + key}>
              {processDefinitionId ?? words(type)} {key}: {reasons.join(', ')}
            </li>
          ))}
          {total > shown.length && <li>And {count(total - shown.length)} more</li>}
        </ul>
      )}
    </details>
  );
}
