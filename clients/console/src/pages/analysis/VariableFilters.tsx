// Narrows the figures by variables, and groups them by one.
import { useState } from 'preact/hooks';
import { explain } from '../../api/client';
import { changed, go, useAddress } from '../../app/address';
import { variableFilter } from '../../search/grammar';
import { MaskedNote } from '../../search/MaskedNote';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';

/** The filters that can be read. Loading the figures reports the others. */
export function variablesOf(query: URLSearchParams) {
  try {
    return query.getAll('variable').map(variableFilter);
  } catch {
    return [];
  }
}

export function VariableFields() {
  const address = useAddress();
  const [error, setError] = useState<string>();
  const group = address.query.get('group') ?? '';

  function apply(event: SubmitEvent) {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    const [term = '', group] = ['variable', 'group'].map((name) => String(new FormData(form).get(name)).trim());
    try {
      if (term) variableFilter(term);
    } catch (fault) {
      return setError(explain(fault));
    }
    setError(undefined);
    (form.elements.namedItem('variable') as HTMLInputElement).value = '';
    go(changed(address, { variable: [...new Set([...address.query.getAll('variable'), term])], group }));
  }

  return (
    <form class="analysis-variables" onSubmit={apply}>
      <Field label="Filter by variable" error={error}>
        <input name="variable" placeholder="amount>1000" autocomplete="off" />
      </Field>
      <Field key={group} label="Group by variable">
        <input name="group" defaultValue={group} placeholder="region" autocomplete="off" />
      </Field>
      <Button type="submit">Apply</Button>
    </form>
  );
}

export function VariableChips() {
  const address = useAddress();
  const terms = address.query.getAll('variable');
  if (!terms.length) return null;
  return (
    <>
      <ul class="chips" aria-label="Active filters">
        {terms.map((term) => (
          <li key={term}>
            {term}
            <a href={changed(address, { variable: terms.filter((one) => one !== term) })} aria-label={`Remove ${term}`}>
              ×
            </a>
          </li>
        ))}
      </ul>
      <MaskedNote variables={variablesOf(address.query)} />
    </>
  );
}
