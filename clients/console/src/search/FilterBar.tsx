// The filters of every list. Each control changes the address, and the page reads its search from there.
import './filters.css';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { type Query, useAddress } from '../app/address';
import { t } from '../i18n/strings';
import { Button } from '../ui/Button';
import { Tabs } from '../ui/Tabs';
import { FindForm, type FindFormProps } from './FindForm';
import { Chips, MoreFilters, type MoreFiltersProps } from './MoreFilters';
import { PeriodChoice, type PeriodChoiceProps } from './PeriodChoice';
import { ProcessChoice, type ProcessChoiceProps } from './ProcessChoice';
import { narrowed } from './query';

/** One of the switches at the start of the bar, such as a state. */
export interface Switch {
  label: string;
  changes: Query;
  current: boolean;
}

/** The switches for one name of the query, from their labels by value. The empty value is the default. */
export const switchesOf = (query: URLSearchParams, name: string, labels: Record<string, string>): Switch[] =>
  Object.entries(labels).map(([value, label]) => ({
    label,
    changes: { [name]: value },
    current: value === (query.get(name) ?? ''),
  }));

export interface FilterBarProps extends FindFormProps {
  switches?: { label: string; all: Switch[] };
  process?: ProcessChoiceProps;
  period?: PeriodChoiceProps;
  /** Further controls, such as a `Choice`. */
  children?: ComponentChildren;
  more?: MoreFiltersProps;
  /** The labels of the filters that have no control in the bar, by their names in the query. */
  chips?: Record<string, string>;
  /** How chips show their values, by the same names; as they are by default. */
  chipTexts?: Record<string, (value: string) => string>;
  /** Saved views, at the end of the bar. */
  views?: ComponentChildren;
  /** Why the page cannot use the address, see `understood`. */
  fault?: string;
  /** On a phone, the controls that are not in use are hidden until a button shows them. */
  isCompact?: boolean;
  class?: string;
}

export function FilterBar(props: FilterBarProps) {
  const { switches, search, fields, submit, process, period, children, more, chips = {}, views } = props;
  const page = useAddress().query.get('page');
  const [isOpen, setOpen] = useState(false);
  const [isUnfolded, setUnfolded] = useState(false);
  const fault = props.fault ?? (page && !/^[1-9]\d*$/.test(page) && t.filters.invalidPage(page));
  return (
    <section class={`filters ${props.isCompact ? 'compact' : ''} ${props.class ?? ''}`} aria-label={t.filters.title}>
      <div class="filter-row">
        {switches && (
          <Tabs
            kind="choices"
            label={switches.label}
            tabs={switches.all.map(({ label, changes, current }) => ({ label, current, href: narrowed(changes) }))}
          />
        )}
        {(search || fields) && <FindForm search={search} fields={fields} submit={submit} />}
        {props.isCompact && (
          <Button class="phone-only" aria-expanded={isUnfolded} onClick={() => setUnfolded(!isUnfolded)}>
            {t.filters.title}
          </Button>
        )}
      </div>
      <div class={`filter-row ${props.isCompact && !isUnfolded ? 'folded' : ''}`}>
        {process && <ProcessChoice {...process} />}
        {period && <PeriodChoice {...period} />}
        {children}
        {more && (
          <Button kind="plain" pressed={isOpen} onClick={() => setOpen(!isOpen)}>
            {more.label ?? t.filters.more}
          </Button>
        )}
        {views && <div class="filter-views">{views}</div>}
      </div>
      {more && isOpen && <MoreFilters {...more} />}
      <Chips labels={chips} texts={props.chipTexts} />
      {fault && (
        <p class="problem user-text" role="alert">
          {fault}
        </p>
      )}
    </section>
  );
}
