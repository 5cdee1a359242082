// A row of text fields whose values stand in the address.
import { changed, go, useAddress } from '../app/address';
import { Button } from './Button';
import { Field } from './Field';
import './text-filters.css';

/** `fields` has the labels by their names in the query. */
export function TextFilters({ fields }: { fields: Record<string, string> }) {
  const address = useAddress();
  function find(event: SubmitEvent) {
    event.preventDefault();
    const typed = Object.fromEntries(new FormData(event.currentTarget as HTMLFormElement)) as Record<string, string>;
    go(changed(address, { ...typed, page: null }));
  }
  return (
    <form class="text-filters" role="search" onSubmit={find}>
      {Object.entries(fields).map(([name, label]) => (
        <Field key={`${name}=${address.query.get(name)}`} label={label}>
          <input type="search" name={name} defaultValue={address.query.get(name) ?? ''} autocomplete="off" />
        </Field>
      ))}
      <Button type="submit">Find</Button>
    </form>
  );
}

/** The filter for what was typed, in which `*` is any text; undefined for nothing. */
export function typedFilter(text: string | null | undefined) {
  if (!text) return undefined;
  return text.includes('*') ? { $like: text.replace(/[\\?]/g, '\\$&') } : text;
}
