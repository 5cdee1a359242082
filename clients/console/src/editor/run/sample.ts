// The data with which a form is previewed.
import type { Editing } from '../editing';
import { formIn } from './fields';
import { asText, type Sample, useRunsAt, useRunState } from './session';

/** What the user has chosen, or else what a run has shown in this form. */
export function useFormSample(editing: Editing) {
  const [{ sample: chosen }, update] = useRunState(editing);
  const formId = formIn(editing.draft.text)?.id ?? '';
  const runs = useRunsAt(editing, formId).map(({ fileName, variables }) => ({
    fileName,
    sample: { text: asText(variables), origin: `the run of ${fileName}` },
  }));
  const sample: Sample = chosen ?? runs.at(-1)?.sample ?? { text: '' };
  return { formId, sample, runs, choose: (sample: Sample) => update({ sample }) };
}
