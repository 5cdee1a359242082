// Pins a chart of Analysis, with the page's current filters, to a dashboard.
import { useState } from 'preact/hooks';
import { explain } from '../../api/client';
import type { SavedViewChart } from '../../api/types';
import { address } from '../../app/address';
import { t } from '../../i18n/strings';
import { describePeriod } from '../../search/period';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { DASHBOARD, MAX_CHARTS, MAX_NAME_LENGTH } from '../../views/api';
import { NameField, nameIn } from '../../views/fields';
import { createView, updateView, useViews } from '../../views/useViews';
import { STANDARD_PERIOD } from '../analysis/period';
import type { ChartType } from './PinnedChart';

const PARTS = ['process', 'tenant', 'version', 'period', 'from', 'to', 'variable'];

/** Such as `order · Last 7 days · amount>100 · by region`. */
export function describe(query: URLSearchParams) {
  return [
    query.get('process') ?? 'All processes',
    query.get('tenant'),
    query.get('version') && `version ${query.get('version')}`,
    describePeriod(query, STANDARD_PERIOD),
    ...query.getAll('variable'),
    query.get('group') && `by ${query.get('group')}`,
  ]
    .filter(Boolean)
    .join(' · ');
}

export const TitleField = ({ title }: { title: string }) => (
  <Field label="Title">
    <input name="name" defaultValue={title.slice(0, MAX_NAME_LENGTH)} maxLength={MAX_NAME_LENGTH} required />
  </Field>
);

export function titleIn(form: HTMLFormElement) {
  const title = String(new FormData(form).get('name')).trim();
  if (!title) throw new Error('Enter a title.');
  return title;
}

export function PinButton({ chart, title }: { chart: ChartType; title: string }) {
  function ask() {
    const parts = [...PARTS, chart === 'heat' ? 'heat' : 'group'];
    const query = new URLSearchParams([...address().query].filter(([name]) => parts.includes(name)));
    show(<PinDialog chart={{ title, type: chart, query: String(query) }} />);
  }
  return (
    <Button kind="plain" title="Pin to dashboard" onClick={ask}>
      Pin
    </Button>
  );
}

function PinDialog({ chart }: { chart: SavedViewChart }) {
  const { data, error } = useViews(DASHBOARD);
  const own = data?.filter((one) => one.isOwn) ?? [];
  const [chosenKey, setChosenKey] = useState<string>();
  const target = chosenKey === undefined ? own[0] : own.find((one) => one.savedViewKey === chosenKey);

  function pin(form: HTMLFormElement) {
    const charts = [...(target?.charts ?? []), { ...chart, title: titleIn(form) }];
    if (charts.length > MAX_CHARTS)
      throw new Error(`A dashboard holds up to ${MAX_CHARTS} charts. Remove one, or choose another dashboard.`);
    return target ? updateView(target, { charts }) : createView({ name: nameIn(form), path: DASHBOARD, charts });
  }

  return (
    <Dialog
      title="Pin to dashboard"
      confirm="Pin chart"
      done="Pinned to the dashboard"
      disabled={!data && (error ? explain(error) : 'The dashboards are still loading.')}
      onConfirm={pin}
    >
      <TitleField title={chart.title} />
      <p class="user-text">{describe(new URLSearchParams(chart.query))}</p>
      {own.length > 0 && (
        <Field label="Dashboard" hint={target && target.visibility !== 'PRIVATE' && t.views.sharingHint}>
          <select value={target?.savedViewKey ?? ''} onChange={(event) => setChosenKey(event.currentTarget.value)}>
            {own.map(({ savedViewKey, name }) => (
              <option key={savedViewKey} value={savedViewKey}>
                {name}
              </option>
            ))}
            <option value="">New dashboard…</option>
          </select>
        </Field>
      )}
      {data && !target && <NameField label="Name of the new dashboard" name={own.length ? '' : t.views.myDashboard} />}
      {!data && !!error && (
        <p class="problem user-text" role="alert">
          {explain(error)}
        </p>
      )}
    </Dialog>
  );
}
