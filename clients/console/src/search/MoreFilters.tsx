// The filters that have no control in the bar: a form to enter them, and chips that show and remove them.
import { useState } from 'preact/hooks';
import { explain } from '../api/client';
import { type Query, useAddress } from '../app/address';
import { t } from '../i18n/strings';
import { Button } from '../ui/Button';
import { Field } from '../ui/Field';
import { adding, narrow, narrowed } from './query';

const MOST_CHIP_CHARS = 60;
/** More values of one filter share a chip. */
const MOST_CHIPS = 8;

export interface MoreField {
  label: string;
  hint?: string;
  placeholder?: string;
  /** The ID of a `datalist` with suggestions. */
  list?: string;
  /** Whether the filter can be repeated. The field is then empty, and adds a value. */
  adds?: boolean;
}

export interface MoreFiltersProps {
  /** By their names in the query. */
  fields: Record<string, MoreField>;
  /** The label of the button that opens the form; More filters by default. */
  label?: string;
  /** Receives the values that were changed, and returns further changes. An error is shown in the form. */
  check?: (typed: Record<string, string>) => Query | void;
}

export function MoreFilters({ fields, check }: MoreFiltersProps) {
  const { query } = useAddress();
  const [fault, setFault] = useState('');
  const shown = (name: string) => (fields[name]!.adds ? '' : (query.get(name) ?? ''));

  function apply(event: SubmitEvent) {
    event.preventDefault();
    const all = [...new FormData(event.currentTarget as HTMLFormElement)];
    const typed = all
      .map(([name, value]) => [name, String(value).trim()] as const)
      .filter(([name, text]) => text !== shown(name));
    const changes = typed.map(([name, text]) => [name, fields[name]!.adds ? adding(name, text) : text]);
    try {
      narrow({ ...Object.fromEntries(changes), ...check?.(Object.fromEntries(typed)) });
      setFault('');
    } catch (error) {
      setFault(explain(error));
    }
  }

  return (
    <form class="more-filters" onSubmit={apply}>
      {Object.entries(fields).map(([name, { label, hint, placeholder, list }]) => (
        <Field key={`${name}=${query.getAll(name)}`} label={label} hint={hint}>
          <input name={name} placeholder={placeholder} list={list} defaultValue={shown(name)} autocomplete="off" />
        </Field>
      ))}
      {fault && (
        <p class="problem user-text" role="alert">
          {fault}
        </p>
      )}
      <div class="actions">
        <Button type="submit" kind="primary">
          {t.filters.apply}
        </Button>
      </div>
    </form>
  );
}

/** `labels` has the names of the query that get a chip. An empty label shows only the value. */
export function Chips({
  labels,
  texts = {},
}: {
  labels: Record<string, string>;
  texts?: Record<string, (value: string) => string>;
}) {
  const { query } = useAddress();
  const chips = Object.entries(labels).flatMap(([name, label]) => {
    const values = [...new Set(query.getAll(name))].filter(Boolean);
    if (values.length > MOST_CHIPS) return { name, label, text: t.filters.entries(values.length), rest: [] };
    return values.map((value) => ({
      name,
      label,
      text: texts[name]?.(value) ?? value,
      rest: values.filter((one) => one !== value),
    }));
  });
  if (!chips.length) return null;
  return (
    <ul class="chips" aria-label={t.filters.active}>
      {chips.map(({ name, label, text, rest }) => (
        <li key={`${name}=${text}`} title={text}>
          {label && <span class="quiet">{label}</span>}
          {text.length > MOST_CHIP_CHARS ? `${text.slice(0, MOST_CHIP_CHARS)}…` : text}
          <a href={narrowed({ [name]: rest })} aria-label={t.filters.remove(`${label} ${text}`.trim())}>
            ×
          </a>
        </li>
      ))}
    </ul>
  );
}
