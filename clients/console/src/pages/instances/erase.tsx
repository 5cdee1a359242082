// Erases the selected instances, after the server has said what that takes and leaves.
import { post } from '../../api/client';
import type { Erasure, ErasureExtent } from '../../api/types';
import { FilterReading } from '../../search/FilterReading';
import { Matches } from '../../search/Matches';
import { Dialog, show } from '../../ui/Dialog';
import { counted } from '../../ui/format';
import { ErasureReceipt } from '../erasure/ErasureReceipt';
import { NOTHING_TO_DO, type Selected } from './batch';

export async function askToErase({ filter, onBegun }: Selected) {
  const extent = await post<ErasureExtent>('process-instances/erasure/dry-run', { filter });
  if (!extent.erasedInstances) throw new Error(NOTHING_TO_DO);
  const number = counted(extent.erasedInstances, 'instance');
  async function erase() {
    const receipt = await post<Erasure>('process-instances/erasure', { filter, expectedCount: extent.erasedInstances });
    onBegun();
    show(<ErasureReceipt receipt={receipt} />);
  }
  show(
    <Dialog title="Erase instances" confirm={`Erase ${number}`} done="" danger onConfirm={erase}>
      <p>
        <strong>{number}</strong> (finished, including called instances) will be erased from the history and from the
        files of all brokers, along with any documents. This cannot be undone. The data remains in existing backups
        until those are deleted.
      </p>
      {extent.runningInstances > 0 && (
        <p>Still running, and not erased: {counted(extent.runningInstances, 'instance')}.</p>
      )}
      {extent.parentInstances > 0 && (
        <p>Not erased, but may contain the same values: {counted(extent.parentInstances, 'parent instance')}.</p>
      )}
      {extent.sharedDocuments > 0 && (
        <p>Kept because other instances refer to them: {counted(extent.sharedDocuments, 'document')}.</p>
      )}
      <FilterReading filter={filter} />
      <Matches matches={extent.matches} total={extent.erasedInstances} />
    </Dialog>,
  );
}
