// A select of the filter bar.
import { type Query, useAddress } from '../app/address';
import { narrow } from './query';

export interface ChoiceProps {
  /** In the query. */
  name: string;
  label: string;
  /** Values with their labels. */
  options: [value: string, label: string][];
  /** What is selected if the address has no value. */
  standard?: string;
  /** Further changes of the address, such as filters that depend on this one. */
  resets?: Query;
}

/** A value in the address that is not among the options is shown as one more. */
export function Choice({ name, label, options, standard = '', resets }: ChoiceProps) {
  const value = useAddress().query.get(name) || standard;
  const all = options.some(([one]) => one === value) ? options : [...options, [value, value]];
  return (
    <select
      aria-label={label}
      class={value === standard ? undefined : 'is-set'}
      value={value}
      onChange={(event) => narrow({ ...resets, [name]: event.currentTarget.value })}
    >
      {all.map(([one, text]) => (
        <option key={one} value={one}>
          {text}
        </option>
      ))}
    </select>
  );
}
