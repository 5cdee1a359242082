// The tab Variables of a form: the sample data of its preview.
import { useMemo } from 'preact/hooks';
import { explain } from '../../api/client';
import { Button } from '../../ui/Button';
import { parseVariables } from '../../variables/values';
import type { PanelProps } from '../editing';
import { tasksWithForm } from './draft';
import { tasksOfInstances } from './real';
import './run.css';
import { useFormSample } from './sample';
import { RealChoice, SampleField } from './SampleFields';

function faultOf(text: string) {
  try {
    parseVariables(text);
    return undefined;
  } catch (error) {
    return explain(error);
  }
}

export default function SamplePanel({ editing, isShown }: PanelProps) {
  const { formId, sample, runs, choose } = useFormSample(editing);
  const tasks = useMemo(
    () => (isShown ? tasksWithForm(editing.others, formId) : []),
    [isShown, editing.others, formId],
  );
  if (!isShown) return null;
  return (
    <div class="run-start">
      <SampleField label="Variables of the preview" sample={sample} error={faultOf(sample.text)} onChange={choose} />
      <RealChoice source={tasksOfInstances(tasks, editing.tenantId)} isShown onRead={choose} />
      <div class="form">
        <p class="quiet">Preview shows the form with these variables. They are not saved in the file.</p>
        <div class="actions">
          {runs.map((one) => (
            <Button key={one.fileName} onClick={() => choose(one.sample)}>
              Copy from the run of {one.fileName}
            </Button>
          ))}
        </div>
      </div>
    </div>
  );
}
