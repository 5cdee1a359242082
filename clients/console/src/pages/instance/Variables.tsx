// The variables of an instance or of one of its elements. Long values are loaded on demand.
import { useState } from 'preact/hooks';
import { explain, get, search, searchAll } from '../../api/client';
import type { ElementInstance, Variable } from '../../api/types';
import { to } from '../../app/address';
import { useLive } from '../../app/live';
import { readMasks } from '../../app/masks';
import { UPDATE_INSTANCE } from '../../app/needs';
import { notify } from '../../app/notice';
import { lacks } from '../../app/user';
import { Button } from '../../ui/Button';
import { copy } from '../../ui/Copy';
import type { Columns } from '../../ui/csv';
import { show } from '../../ui/Dialog';
import { Empty, Loading } from '../../ui/Empty';
import { count, pretty } from '../../ui/format';
import { MOST_ROWS, SaveButton } from '../../ui/SaveButton';
import { EditVariable } from './EditVariable';
import { concernsInstance, runs, type Standing } from './standing';
import { VariableHistory } from './VariableHistory';
import { WideText } from './WideText';

const SHORT = 160;
const MOST = 1000;
const COLUMNS: Columns<Variable> = [
  ['Name', (one) => one.name],
  ['Value', (one) => one.value],
  ['Scope', (one) => one.scopeKey],
  ['Instance', (one) => one.processInstanceKey],
];

const tell = (error: unknown) => notify(explain(error), true);

/** Does something with the whole value. */
async function withWhole({ variableKey, value, isTruncated }: Variable, use: (value: string) => unknown) {
  try {
    await use(isTruncated ? (await get<Variable>(`variables/${variableKey}`)).value : value);
  } catch (error) {
    tell(error);
  }
}

export function Variables({ standing, element }: { standing: Standing; element: ElementInstance | undefined }) {
  const { instance, model } = standing;
  const { processInstanceKey } = instance;
  const scopeKey = element?.elementInstanceKey ?? processInstanceKey;
  const [typed, setTyped] = useState('');
  const query = { filter: { processInstanceKey, scopeKey }, sort: [{ field: 'name' }] };
  const { data } = useLive((signal) => search<Variable>('variables', { ...query, limit: MOST, signal }), [scopeKey], {
    concerns: concernsInstance(processInstanceKey),
  });
  const all = data?.items ?? [];
  const sought = typed.toLowerCase();
  const keep = ({ name, value }: Variable) =>
    name.toLowerCase().includes(sought) || value.toLowerCase().includes(sought);
  const shown = all.filter(keep);
  const isEditable = runs(instance) && (!element || element.state === 'ACTIVE');

  const add = async () =>
    show(<EditVariable scopeKey={scopeKey} names={all.map((one) => one.name)} masks={await readMasks()} />);

  async function copyAll() {
    const whole = await searchAll<Variable>('variables', { ...query, whole: true }, MOST_ROWS);
    const members = whole.map(({ name, value }) => `  ${JSON.stringify(name)}: ${value}`);
    await copy(`{\n${members.join(',\n')}\n}\n`, 'Variables');
  }

  const row = (variable: Variable) => {
    const { name, value, isTruncated } = variable;
    const isLong = isTruncated || value.length > SHORT;
    const view = (whole: string) => show(<WideText title={name} text={pretty(whole)} what={name} />);
    const edit = async (whole: string) =>
      show(<EditVariable scopeKey={scopeKey} variable={{ name, value: whole }} masks={await readMasks()} />);
    return (
      <li key={variable.variableKey}>
        <div class="variable-name">{name}</div>
        <div class="variable-value mono">{isLong ? `${value.slice(0, SHORT)}…` : value}</div>
        <div class="row-actions">
          {(isLong || /^[[{]/.test(value)) && (
            <Button kind="plain" aria-label={`View ${name}`} onClick={() => withWhole(variable, view)}>
              View
            </Button>
          )}
          <Button kind="plain" aria-label={`Copy ${name}`} onClick={() => withWhole(variable, (it) => copy(it, name))}>
            Copy
          </Button>
          <Button
            kind="plain"
            aria-label={`History of ${name}`}
            onClick={() => show(<VariableHistory variable={variable} model={model} />)}
          >
            History
          </Button>
          {isEditable && (
            <Button
              kind="plain"
              aria-label={`Edit ${name}`}
              disabled={lacks(UPDATE_INSTANCE, instance.processDefinitionId)}
              onClick={() => withWhole(variable, edit)}
            >
              Edit
            </Button>
          )}
          {!isTruncated && value.length <= 300 && (
            <a class="button plain" href={to('instances', { variable: `${name}=${value}` })}>
              Find instances
            </a>
          )}
        </div>
      </li>
    );
  };

  return (
    <section class="card instance-variables" aria-label="Instance variables">
      <div class="card-head">
        <h2>
          Variables{' '}
          <span class="quiet">of {element ? element.elementName || element.elementId : 'the whole instance'}</span>
        </h2>
        {(all.length > 5 || typed) && (
          <input
            type="search"
            placeholder="Filter"
            aria-label="Filter variables"
            value={typed}
            onInput={({ currentTarget }) => setTyped(currentTarget.value)}
          />
        )}
        {all.length > 0 && (
          <>
            <Button kind="plain" onClick={() => copyAll().catch(tell)}>
              Copy all
            </Button>
            <SaveButton entity="variables" source={() => ({ ...query, whole: true, keep })} columns={COLUMNS} />
          </>
        )}
        {isEditable && (
          <Button
            kind="plain"
            disabled={lacks(UPDATE_INSTANCE, instance.processDefinitionId)}
            onClick={() => add().catch(tell)}
          >
            Add
          </Button>
        )}
      </div>
      {!data && <Loading />}
      {data && !shown.length && <Empty title={all.length ? 'No variable matches' : 'No variables in this scope'} />}
      {shown.length > 0 && <ul class="variable-list">{shown.map(row)}</ul>}
      {data && data.page.totalItems > all.length && (
        <p class="quiet">
          Showing the first {count(all.length)} of {count(data.page.totalItems)}. “Copy all” and “Save as CSV” include
          all variables.
        </p>
      )}
    </section>
  );
}
