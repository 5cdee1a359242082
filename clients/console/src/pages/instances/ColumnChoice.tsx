import { useState } from 'preact/hooks';
import { search } from '../../api/client';
import type { Variable } from '../../api/types';
import { address, changed, go } from '../../app/address';
import { useLive } from '../../app/live';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { columnsOf, MOST_COLUMNS } from './columns';

/** Asks which variables are to be columns, and offers those of some instances. */
export function ColumnChoice({ keys }: { keys: string[] }) {
  const [chosen] = useState(() => columnsOf(address().query));
  const filter = { processInstanceKey: { $in: keys }, scopeKey: { $in: keys } };
  const { data } = useLive(
    async (signal) => (keys.length ? (await search<Variable>('variables', { filter, limit: 500, signal })).items : []),
    [],
    { concerns: () => false },
  );
  const names = [...new Set([...chosen, ...(data ?? []).map((one) => one.name).sort()])];

  function apply(form: HTMLFormElement) {
    const said = new FormData(form);
    const others = String(said.get('others'))
      .split(',')
      .map((one) => one.trim());
    const column = [...new Set([...said.getAll('column').map(String), ...others])].filter(Boolean);
    if (column.length > MOST_COLUMNS)
      throw new Error(`Choose at most ${MOST_COLUMNS} variables as columns, not ${column.length}.`);
    go(changed(address(), { column }));
  }

  return (
    <Dialog title="Variables as columns" confirm="Show" onConfirm={apply}>
      {names.length > 0 && (
        <fieldset class="column-names">
          <legend>Variables of the instances on this page</legend>
          {names.map((name) => (
            <label key={name} class="choice user-text">
              <input type="checkbox" name="column" value={name} defaultChecked={chosen.includes(name)} />
              {name}
            </label>
          ))}
        </fieldset>
      )}
      <Field label="Other variables" hint="Separate names with commas. Use dots for nested fields">
        <input name="others" placeholder="customer.name" />
      </Field>
    </Dialog>
  );
}
