import { explain, get } from '../api/client';
import type { Form } from '../api/types';
import { useLive } from '../app/live';
import { Loading } from '../ui/Empty';
import { FormView } from './FormView';

/** A deployed form without variables, to be looked at and tried. Nothing is sent. */
export function FormPreview({ formKey }: { formKey: string }) {
  const { data, error } = useLive((signal) => get<Required<Form>>(`forms/${formKey}`, signal), [formKey], {
    concerns: () => false,
    quiet: true,
  });
  if (data) return <FormView schema={data.schema} />;
  return error ? <p class="problem user-text">{explain(error)}</p> : <Loading />;
}
