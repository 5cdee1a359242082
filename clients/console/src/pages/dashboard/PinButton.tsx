// Pins a chart of Analysis, with the page's current filters, to the dashboard.
import { address } from '../../app/address';
import { describePeriod } from '../../search/period';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { STANDARD_PERIOD } from '../analysis/period';
import { addPin, MAX_TITLE_LENGTH, type Pin } from './pins';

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
    <input name="name" defaultValue={title.slice(0, MAX_TITLE_LENGTH)} maxLength={MAX_TITLE_LENGTH} required />
  </Field>
);

export const titleIn = (form: HTMLFormElement) => String(new FormData(form).get('name'));

export function PinButton({ chart, title }: Pick<Pin, 'chart' | 'title'>) {
  function ask() {
    const parts = [...PARTS, chart === 'heat' ? 'heat' : 'group'];
    const query = new URLSearchParams([...address().query].filter(([name]) => parts.includes(name)));
    const pin = (form: HTMLFormElement) => addPin({ chart, title: titleIn(form), query: String(query) });
    show(
      <Dialog title="Pin to dashboard" confirm="Pin chart" done="Pinned to the dashboard" onConfirm={pin}>
        <TitleField title={title} />
        <p class="user-text">{describe(query)}</p>
        <p class="hint">Your dashboard is saved in this browser.</p>
      </Dialog>,
    );
  }
  return (
    <Button kind="plain" title="Pin to dashboard" onClick={ask}>
      Pin
    </Button>
  );
}
