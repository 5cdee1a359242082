// The preview of a form, with its sample data.
import { useRef } from 'preact/hooks';
import { FormView } from '../../form/FormView';
import type { Variables } from '../../form/values';
import type { Editing } from '../editing';
import { useFormSample } from './sample';
import { MissingValues, variablesOf } from './SampleFields';

export function SamplePreview({ editing }: { editing: Editing }) {
  const { sample } = useFormSample(editing);
  // The form keeps its data while the user types something that is not JSON yet.
  const shown = useRef<Variables>({});
  shown.current = variablesOf(sample) ?? shown.current;
  return (
    <>
      {sample.origin && <p class="hint user-text">With the variables of {sample.origin}.</p>}
      <MissingValues sample={sample} given={shown.current} />
      <FormView key={JSON.stringify(shown.current)} schema={editing.draft.text} variables={shown.current} />
    </>
  );
}
