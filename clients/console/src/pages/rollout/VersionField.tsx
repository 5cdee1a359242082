import type { RolloutStatus, RolloutVersion } from '../../api/types';
import { marked } from '../../rollout/statuses';
import { Field } from '../../ui/Field';
import { versionName } from './calls';

export interface VersionFieldProps {
  label: string;
  status: RolloutStatus;
  versions: RolloutVersion[];
  value: number;
  onChange: (version: number) => void;
}

/** Selects one of the versions of a process. */
export const VersionField = ({ label, status, versions, value, onChange }: VersionFieldProps) => (
  <Field label={label}>
    <select value={value} onChange={(event) => onChange(Number(event.currentTarget.value))}>
      {versions.map((one) => (
        <option key={one.version} value={one.version}>
          {marked(versionName(one), [status], one.processDefinitionKey)}
        </option>
      ))}
    </select>
  </Field>
);
