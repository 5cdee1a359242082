// The changed elements of a file, each with the old and new values of its properties.
import './difference.css';
import { useMemo } from 'preact/hooks';
import { explain } from '../api/client';
import type { Kind } from '../editor/editing';
import { Button } from '../ui/Button';
import { counted } from '../ui/format';
import { Table } from '../ui/Table';
import { type Change, compare } from './compare';

export interface Versions {
  kind: Kind;
  /** The texts of the files. */
  before: string;
  after: string;
}

const KINDS = { added: 'Added', removed: 'Removed', changed: 'Changed', moved: 'Moved' };
const MOST_CHARACTERS = 160;

/** The changes, and a sentence about them. */
export function useChanges({ kind, before, after }: Versions) {
  return useMemo(() => {
    try {
      const changes = compare(kind, before, after);
      return { changes, summary: summaryOf(changes, before, after) };
    } catch (error) {
      return { changes: [], summary: `The versions cannot be compared. ${explain(error)}` };
    }
  }, [kind, before, after]);
}

function summaryOf(changes: Change[], before: string, after: string) {
  const counts = Object.keys(KINDS).flatMap((kind) => {
    const { length } = changes.filter((one) => one.kind === kind);
    return length ? `${length} ${kind === 'moved' ? 'only moved' : kind}` : [];
  });
  if (counts.length) return `${counted(changes.length, 'difference')}: ${counts.join(', ')}.`;
  const plain = (text: string) => text.replaceAll('\r\n', '\n');
  return plain(before) === plain(after)
    ? 'The files are identical.'
    : 'The files differ only in layout, formatting, comments, internal IDs or the order of their elements.';
}

function Value({ text }: { text: string | null }) {
  if (!text) return <span class="quiet">{text === null ? 'not set' : 'empty'}</span>;
  if (text.length <= MOST_CHARACTERS) return <code>{text}</code>;
  return (
    <details>
      <summary>{counted(text.length, 'character')}</summary>
      <code>{text}</code>
    </details>
  );
}

export function ChangeList({
  changes,
  onSelect,
}: {
  changes: Change[];
  onSelect?: ((id: string) => void) | undefined;
}) {
  const listed = changes.filter((one) => one.kind !== 'moved');
  const moved = changes.filter((one) => one.kind === 'moved');
  const heading = ({ id, kind, title, type, properties }: Change) => (
    <th scope="rowgroup" rowSpan={Math.max(1, properties.length)}>
      <div>
        <span class={`change-kind ${kind}`}>{KINDS[kind]}</span>
        <span>
          {onSelect ? (
            <Button kind="plain" onClick={() => onSelect(id)}>
              {title || type}
            </Button>
          ) : (
            title
          )}{' '}
          <span class="quiet">{type}</span>
        </span>
      </div>
    </th>
  );
  return (
    <>
      {listed.length > 0 && (
        <Table label="Changes" class="list changes">
          <thead>
            <tr>
              <th>Element</th>
              <th>Property</th>
              <th>Before</th>
              <th>After</th>
            </tr>
          </thead>
          {listed.map((change, index) => (
            <tbody key={index}>
              {(change.properties.length ? change.properties : [null]).map((property, at) => (
                <tr key={at}>
                  {at === 0 && heading(change)}
                  {property ? (
                    <>
                      <td>{property.label}</td>
                      <td>{change.kind !== 'added' && <Value text={property.before} />}</td>
                      <td>{change.kind !== 'removed' && <Value text={property.after} />}</td>
                    </>
                  ) : (
                    <td colSpan={3} />
                  )}
                </tr>
              ))}
            </tbody>
          ))}
        </Table>
      )}
      {moved.length > 0 && (
        <details class="changes-moved">
          <summary>{counted(moved.length, 'element')} with another position, size or color</summary>
          <p class="quiet user-text">{moved.map((one) => one.title).join(', ')}</p>
        </details>
      )}
    </>
  );
}
