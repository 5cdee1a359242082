// Chooses the period of a list, see period.ts.
import { useRef, useState } from 'preact/hooks';
import { type Query, useAddress } from '../app/address';
import { zone } from '../app/preferences';
import { lookUp, t } from '../i18n/strings';
import { Button } from '../ui/Button';
import { Icon } from '../ui/Icon';
import { Choice } from './Choice';
import { AHEAD, boundsOf, type DateField, dateIn, PAST } from './period';
import { narrow } from './query';
import { TextField } from './TextField';

const CUSTOM = 'custom';
const LOCAL_TIME = /^\d{4}-\d\d-\d\d[T ][\d:.]+$/;

export interface PeriodChoiceProps {
  /** The first is the default. */
  dates: DateField[];
  /** The period that the page uses if the address has none. By default, it uses all times. */
  standard?: string;
}

export function PeriodChoice({ dates, standard = '' }: PeriodChoiceProps) {
  const { query } = useAddress();
  const date = dateIn(query, dates);
  const hasBounds = Boolean(query.get('from') || query.get('to'));
  const period = hasBounds ? '' : query.get('period') || standard;
  /** The period from which the user has opened the custom range. It closes when a link leads to another one. */
  const [customFor, setCustomFor] = useState<string | null>(null);
  const options = dates.flatMap((one) =>
    (one.periods ?? (one.isAhead ? AHEAD : PAST)).map((period) => ({ date: one, period })),
  );
  const chosen = options.findIndex((one) => one.date === date && one.period === period);
  const isCustom = hasBounds || customFor === period || (period !== '' && chosen < 0);
  const [from, to] = period ? (boundsOf(period, date.isAhead) ?? [period, '']) : [query.get('from'), query.get('to')];

  function choose(value: string) {
    setCustomFor(value === CUSTOM ? period : null);
    if (value === CUSTOM) return;
    const option = value ? options[Number(value)] : undefined;
    const field = option?.date === dates[0] ? null : option?.date.field;
    narrow({ period: option?.period, date: field, from: null, to: null });
  }

  function setBounds(changes: Query) {
    setCustomFor('');
    narrow({ period: null, from, to, ...changes });
  }

  function nameOf({ date, period }: (typeof options)[number]) {
    const name = lookUp(t.period.names, period);
    return dates.length > 1 && period !== 'overdue' ? `${date.label}: ${name}` : name;
  }

  return (
    <>
      <select
        aria-label={t.period.title}
        class={hasBounds || period !== standard ? 'is-set' : undefined}
        value={isCustom ? CUSTOM : chosen < 0 ? '' : String(chosen)}
        onChange={(event) => choose(event.currentTarget.value)}
      >
        {!standard && <option value="">{t.period.any}</option>}
        {options.map((one, at) => (
          <option key={at} value={at}>
            {nameOf(one)}
          </option>
        ))}
        <option value={CUSTOM}>{t.period.custom}</option>
      </select>
      {isCustom && (
        <div class="filter-range">
          {dates.length > 1 && (
            <Choice
              name="date"
              label={t.period.date}
              standard={dates[0]!.field}
              options={dates.map(({ field, label }) => [field, label])}
            />
          )}
          <Bound label={t.period.from} pick={t.period.pickFirst} value={from} onSet={(from) => setBounds({ from })} />
          <Bound label={t.period.until} pick={t.period.pickLast} value={to} onSet={(to) => setBounds({ to })} />
          <span class="hint">{t.period.hint}</span>
        </div>
      )}
    </>
  );
}

function Bound(props: { label: string; pick: string; value: string | null; onSet: (value: string) => void }) {
  const { label, pick, value, onSet } = props;
  const calendar = useRef<HTMLInputElement>(null);
  const withZone = (text: string) => (zone.get() === 'utc' && LOCAL_TIME.test(text) ? `${text}Z` : text);
  return (
    <TextField
      label={label}
      value={value ?? ''}
      onChange={(event) => onSet(withZone(event.currentTarget.value.trim()))}
    >
      <Button kind="plain" aria-label={pick} title={pick} onClick={() => calendar.current!.showPicker()}>
        <Icon name="calendar" />
      </Button>
      <input
        ref={calendar}
        type="date"
        tabIndex={-1}
        aria-hidden="true"
        value={/^\d{4}-\d\d-\d\d/.exec(value ?? '')?.[0] ?? ''}
        onChange={(event) => onSet(event.currentTarget.value)}
      />
    </TextField>
  );
}
