// Erases a person by values such as an email address.
import { useState } from 'preact/hooks';
import { post } from '../../api/client';
import type { Erasure, ErasureExtent } from '../../api/types';
import { useCommand } from '../../app/command';
import { Matches } from '../../search/Matches';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { counted } from '../../ui/format';
import { Actions, PageHead, Section } from '../../ui/Page';
import { erasedItems, ErasureReceipt } from './ErasureReceipt';
import { LastErasure } from './LastErasure';

export default function ErasurePage() {
  // The values are personal data, so they stay out of the address and the browser's storage.
  const [text, setText] = useState('');
  const { run, busy } = useCommand();
  const values = [...new Set(text.split('\n').map((line) => line.trim()))].filter(Boolean);
  async function find() {
    const extent = await post<ErasureExtent>('process-instances/erasure/dry-run', { values });
    show(<Confirmation values={values} extent={extent} onErased={() => setText('')} />);
  }
  return (
    <>
      <PageHead title="Erasure" />
      <Section title="Erase a person" card>
        <p>
          Permanently removes the ended instances, decision instances, messages and documents that contain one of the
          values. You see how many before anything is erased.
        </p>
        <Field
          label="Values"
          hint="One per line, such as an email address or a customer number. A value matches as a whole word and is case-sensitive."
        >
          <textarea
            rows={4}
            autocomplete="off"
            spellcheck={false}
            value={text}
            onInput={(event) => setText(event.currentTarget.value)}
          />
        </Field>
        <Actions>
          <Button
            kind="primary"
            busy={busy}
            disabled={!values.length && 'Enter at least one value'}
            onClick={() => void run('', find)}
          >
            Find data
          </Button>
        </Actions>
      </Section>
      <LastErasure />
    </>
  );
}

function Confirmation({ values, extent, onErased }: { values: string[]; extent: ErasureExtent; onErased: () => void }) {
  async function erase() {
    const receipt = await post<Erasure>('process-instances/erasure', { values, expectedCount: extent.erasedInstances });
    onErased();
    show(<ErasureReceipt receipt={receipt} />);
  }
  const listed = extent.erasedInstances + extent.erasedDecisionInstances + extent.erasedMessages;
  const isEmpty = listed + extent.erasedDocuments === 0;
  return (
    <Dialog title="Erase a person" confirm="Erase" done="" danger onConfirm={erase}>
      {isEmpty ? (
        <p>
          Nothing that can be erased contains these values. You can still erase, to replace the brokers’ files and get a
          receipt.
        </p>
      ) : (
        <p>
          <strong>{erasedItems(extent)}</strong> will be erased from the history and from the files of all brokers. This
          cannot be undone. The data remains in existing backups until those are deleted.
        </p>
      )}
      {extent.runningInstances > 0 && (
        <p>Still running, and not erased: {counted(extent.runningInstances, 'instance')}.</p>
      )}
      <Matches matches={extent.matches} total={listed} />
    </Dialog>
  );
}
