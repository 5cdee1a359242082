// What an erasure has removed, and what its final search has found.
import type { Erasure, ErasureExtent } from '../../api/types';
import { Button } from '../../ui/Button';
import { download } from '../../ui/csv';
import { Dialog } from '../../ui/Dialog';
import { count, counted } from '../../ui/format';
import { Table } from '../../ui/Table';
import { Time } from '../../ui/Time';

const SHOWN_KEYS = 3;

/** Such as "4 instances, 1 message and 0 documents". */
export function erasedItems(extent: Omit<ErasureExtent, 'matches'>) {
  const items = [
    counted(extent.erasedInstances, 'instance'),
    extent.erasedDecisionInstances > 0 && counted(extent.erasedDecisionInstances, 'decision instance'),
    extent.erasedMessages > 0 && counted(extent.erasedMessages, 'message'),
  ];
  return `${items.filter(Boolean).join(', ')} and ${counted(extent.erasedDocuments, 'document')}`;
}

export function ErasureReceipt({ receipt }: { receipt: Erasure }) {
  const save = () =>
    download(
      `erasure-${receipt.batchOperationKey}.json`,
      new Blob([JSON.stringify(receipt, null, 2)], { type: 'application/json' }),
    );
  return (
    <Dialog title="Erasure receipt" wide>
      <p>
        Erased {erasedItems(receipt)}. The values will be removed from the brokers’ files by{' '}
        <Time iso={receipt.filesGoneBy} />.
      </p>
      {receipt.remaining.length > 0 && (
        <Table label="Remaining data">
          <thead>
            <tr>
              <th>Remains in</th>
              <th>Items</th>
              <th>Keys</th>
              <th>Until</th>
              <th>Why</th>
            </tr>
          </thead>
          <tbody>
            {receipt.remaining.map(({ place, reason, count: items, keys, until, explanation }) => (
              <tr key={`${place} ${reason}`}>
                <td>{place}</td>
                <td>{count(items)}</td>
                <td>
                  {keys.slice(0, SHOWN_KEYS).map((key) => (
                    <div key={key} class="user-text">
                      {key}
                    </div>
                  ))}
                  {keys.length > SHOWN_KEYS && <span class="quiet">More in the download</span>}
                </td>
                <td>{until && <Time iso={until} />}</td>
                <td class="main">{explanation}</td>
              </tr>
            ))}
          </tbody>
        </Table>
      )}
      <p>Not searched:</p>
      <ul>
        {receipt.notSearched.map((place) => (
          <li key={place}>{place}</li>
        ))}
      </ul>
      <p>
        Skep does not store this receipt. <Button onClick={save}>Download receipt</Button>
      </p>
    </Dialog>
  );
}
