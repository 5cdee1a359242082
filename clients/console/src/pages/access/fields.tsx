// Controls that the forms of these pages share.
import { useId } from 'preact/hooks';
import type { OwnerType, ResourceType } from '../../api/types';
import { Field } from '../../ui/Field';
import { words } from '../../ui/format';
import { isKept, OWNERS, type Party } from './kinds';
import { useKnownIds } from './reading';
import { RESOURCE_TYPES } from './resources';

export const typedIn = (form: HTMLFormElement, name: string) => String(new FormData(form).get(name) ?? '').trim();

interface IdProps {
  label: string;
  name: string;
  value?: string | null;
  hint?: string;
  isOptional?: boolean;
  known?: [entity: string, field: string];
  choices?: string[];
}

/** Offers the ids that are known, and takes any other. */
export function IdField({ label, name, value, hint, isOptional, known, choices }: IdProps) {
  const list = useId();
  const found = useKnownIds(known);
  return (
    <>
      <Field label={label} hint={hint}>
        <input name={name} list={list} defaultValue={value ?? ''} autocomplete="off" required={!isOptional} />
      </Field>
      <datalist id={list}>
        {(choices ?? found).map((one) => (
          <option key={one} value={one} />
        ))}
      </datalist>
    </>
  );
}

export const PartyField = ({ party, ...rest }: { party: Party } & Pick<IdProps, 'name' | 'value' | 'hint'>) => (
  <IdField label={party.id.label} known={isKept(party) ? [party.path, party.id.name] : undefined} {...rest} />
);

interface ChoiceProps<T extends string> {
  label: string;
  value: T;
  onChange: (value: T) => void;
  /** The name of the empty value, if that can be chosen. */
  none?: string;
}

/** One of the API's constants. */
export function Choice<T extends string>({ label, value, onChange, none, of }: ChoiceProps<T> & { of: string[] }) {
  return (
    <Field label={label}>
      <select value={value} onChange={(event) => onChange(event.currentTarget.value as T)}>
        {none && <option value="">{none}</option>}
        {of.map((one) => (
          <option key={one} value={one}>
            {words(one)}
          </option>
        ))}
      </select>
    </Field>
  );
}

export const OwnerChoice = <T extends OwnerType | ''>(props: Omit<ChoiceProps<T>, 'label'>) => (
  <Choice label="Owner type" of={Object.keys(OWNERS)} {...props} />
);

export const ResourceChoice = <T extends ResourceType | ''>(props: Omit<ChoiceProps<T>, 'label'>) => (
  <Choice label="Resource type" of={RESOURCE_TYPES} {...props} />
);
