// The text fields of the filter bar, which apply with Enter or a button.
import { useId, useRef, useState } from 'preact/hooks';
import { explain } from '../api/client';
import { address, type Query, useAddress } from '../app/address';
import { t } from '../i18n/strings';
import { Button } from '../ui/Button';
import { pasteAsTabs } from './entries';
import { narrow } from './query';
import { TextField } from './TextField';

export interface FindFormProps {
  /** A field for free text, which is emptied once the text has become a filter. */
  search?: {
    label: string;
    placeholder: string;
    title?: string;
    /** Returns the changes of the address for a text that is not blank. An error is shown below the field. */
    read: (text: string) => Query | Promise<Query>;
  };
  /** Fields that show a value of the address: their labels by their names in the query. */
  fields?: Record<string, string>;
  /** The label of the button; Find by default. */
  submit?: string;
}

export function FindForm({ search, fields = {}, submit }: FindFormProps) {
  const id = useId();
  const { query } = useAddress();
  const input = useRef<HTMLInputElement>(null);
  const [fault, setFault] = useState('');
  const [isBusy, setBusy] = useState(false);

  async function find(event: SubmitEvent) {
    event.preventDefault();
    const typed = Object.fromEntries(new FormData(event.currentTarget as HTMLFormElement)) as Query;
    const [text, { path }] = [input.current?.value ?? '', address()];
    setBusy(true);
    try {
      const found = text.trim() ? await search!.read(text.trim()) : {};
      // The user may have left the page in the meantime.
      if (String(address().path) !== String(path)) return;
      if (input.current?.value === text) input.current.value = '';
      setFault('');
      narrow({ ...typed, ...found });
    } catch (error) {
      setFault(explain(error));
    } finally {
      setBusy(false);
    }
  }

  return (
    <>
      <form class={`filter-find ${search ? 'has-search' : ''}`} role="search" onSubmit={find}>
        {search && (
          <input
            ref={input}
            type="search"
            aria-label={search.label}
            placeholder={search.placeholder}
            title={search.title}
            autocomplete="off"
            aria-invalid={Boolean(fault)}
            aria-describedby={fault ? id : undefined}
            onInput={() => setFault('')}
            onPaste={pasteAsTabs}
          />
        )}
        {Object.entries(fields).map(([name, label]) => (
          <TextField key={name} name={name} label={label} value={query.get(name) ?? ''} />
        ))}
        <Button type="submit" busy={isBusy}>
          {submit ?? t.filters.find}
        </Button>
      </form>
      {fault && (
        <p id={id} class="problem user-text" role="alert">
          {fault}
        </p>
      )}
    </>
  );
}
