// Saves a run as a scenario file.
import type { DraftRun } from '../../api/types';
import { notify } from '../../app/notice';
import { download } from '../../ui/csv';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import type { Editing } from '../editing';
import { all, parse } from './draft';

interface SaveDialogProps {
  editing: Editing;
  suggestedName: string;
  /** Repeats the run, and asks for its scenario. */
  runAs: (scenarioName: string) => Promise<DraftRun>;
}

/** Such as `Order ends at Paid`. */
export function nameFor({ reached, waiting }: DraftRun, { draft }: Editing) {
  const file = parse(draft.text);
  const nameOf = (element?: Element | null) => element?.getAttribute('name')?.trim().replace(/\s+/g, ' ');
  const process = all(file, 'process').find(({ id }) => reached.some((one) => one.processDefinitionId === id));
  const ends = all(file, 'endEvent').filter((one) => one.parentElement === process);
  const end = nameOf(ends.findLast(({ id }) => reached.some((one) => one.elementId === id)));
  const outcome = waiting[0] ? `waits at ${waiting[0].elementName}` : end ? `ends at ${end}` : 'ends';
  return `${nameOf(process) || process?.id || 'The process'} ${outcome}`;
}

export function SaveDialog({ editing: { folder, draft, others }, suggestedName, runAs }: SaveDialogProps) {
  async function save(form: HTMLFormElement) {
    const { scenario, misfit } = await runAs((form.elements.namedItem('scenario') as HTMLInputElement).value.trim());
    if (!scenario) throw new Error(misfit?.message);
    const { fileName, content, notes } = scenario;
    if (folder) await folder.create({ name: fileName, text: content });
    else download(fileName, new Blob([content], { type: 'application/yaml' }));
    notify([`${folder ? 'Created' : 'Downloaded'} ${fileName}.`, ...notes.map((note) => `${note}.`)].join(' '));
  }
  return (
    <Dialog title="Save as test" confirm={folder ? 'Create file' : 'Download'} onConfirm={save}>
      <Field label="Name" hint="What the test shows, such as: A large order needs approval">
        <input
          name="scenario"
          required
          pattern=".*\S.*"
          autocomplete="off"
          defaultValue={suggestedName}
          onFocus={(event) => event.currentTarget.select()}
        />
      </Field>
      <p class="quiet user-text">
        The test repeats these steps, and expects the same path, variables and form fields.{' '}
        {!folder && `Put it next to ${[draft, ...others].map(({ name }) => name).join(', ')}. `}
        <code>skep test</code> runs it.
      </p>
      {folder && folder.unsaved.length > 0 && (
        <p class="problem user-text">
          Save {folder.unsaved.join(', ')} too. Until then, <code>skep test</code> does not see your changes, and the
          test may fail.
        </p>
      )}
    </Dialog>
  );
}
