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
import { Loading } from '../../ui/Empty';
import { count, pretty } from '../../ui/format';
import { Icon } from '../../ui/Icon';
import { MOST_ROWS, SaveButton } from '../../ui/SaveButton';
import { EditVariable } from './EditVariable';
import { labelOf } from './lineage';
import { concernsInstance, runs, type Standing } from './standing';
import { VariableHistory } from './VariableHistory';
import { labeled, VariableRow } from './VariableRow';
import { WideText } from './WideText';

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

    const view = (whole: string) => show(<WideText title={name} text={pretty(whole)} what={name} />);
    const edit = async (whole: string) =>
      show(<EditVariable scopeKey={scopeKey} variable={{ name, value: whole }} masks={await readMasks()} />);
    return (
      <VariableRow key={variable.variableKey} name={name} value={value}>
        {!isTruncated && value.length <= 300 && (
          <a
            class="button plain"
            {...labeled(`Find instances with the same ${name}`)}
            href={to('instances', { variable: `${name}=${value}` })}
          >
            <Icon name="search" />
          </a>
        )}
        <Button
          kind="plain"
          {...labeled(`History of ${name}`)}
          onClick={() => show(<VariableHistory variable={variable} model={model} />)}
        >
          <Icon name="timers" />
        </Button>
        <Button kind="plain" {...labeled(`Copy ${name}`)} onClick={() => withWhole(variable, (it) => copy(it, name))}>
          <Icon name="copy" />
        </Button>
        <Button kind="plain" {...labeled(`View ${name}`)} onClick={() => withWhole(variable, view)}>
          <Icon name="maximize" />
        </Button>
        {isEditable && (
          <Button
            kind="plain"
            {...labeled(`Edit ${name}`)}
            disabled={lacks(UPDATE_INSTANCE, instance.processDefinitionId)}
            onClick={() => withWhole(variable, edit)}
          >
            <Icon name="edit" />
          </Button>
        )}
      </VariableRow>
    );
  };

  return (
    <section class="card instance-variables" aria-label={element ? 'Element variables' : 'Instance variables'}>
      <div class="card-head">
        <h2>Variables {element && <span class="quiet">of {labelOf(element)}</span>}</h2>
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
      {data && !shown.length && (
        <p class="quiet">{all.length ? 'No variable matches' : 'No variables in this scope'}</p>
      )}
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
