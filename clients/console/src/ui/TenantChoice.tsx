// Selects the tenant for a deployment or publication, if multi-tenancy is enabled.
import { store, useStore } from '../app/store';
import { user } from '../app/user';
import { Field } from './Field';

export const DEFAULT_TENANT = '<default>';
const chosen = store(DEFAULT_TENANT);

/** For the query of a link, which must not lead to the same id of another tenant. */
export const tenantInLink = (id: string) => (id === DEFAULT_TENANT ? null : id);

export function chosenTenant() {
  const { tenants } = user();
  return tenants.includes(chosen.get()) ? chosen.get() : (tenants[0] ?? DEFAULT_TENANT);
}

/** A choice if the user has one. */
export function TenantChoice({ label = 'Tenant' }: { label?: string }) {
  useStore(chosen);
  const { tenants } = user();
  if (tenants.length < 2) return null;
  return (
    <Field label={label}>
      <select value={chosenTenant()} onChange={(event) => chosen.set(event.currentTarget.value)}>
        {tenants.map((one) => (
          <option key={one} value={one}>
            {one}
          </option>
        ))}
      </select>
    </Field>
  );
}
