// Moves many instances from one element to another.
import { type Found, post } from '../../api/client';
import type { ElementStatistics, ProcessDefinition } from '../../api/types';
import { elementsOf, nameIn } from '../../diagram/model';
import { modelOf } from '../../diagram/models';
import { Dialog, show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { count } from '../../ui/format';
import { askForMany, NOTHING_TO_DO, type Selected } from './batch';
import { within } from './filters';
import { withOneVersion } from './one-version';

export const CAN_BEGIN = /(task|Gateway|subProcess|callActivity|transaction|intermediate\w+Event|endEvent)$/i;

export const askToModify = (selected: Selected) => withOneVersion(selected.filter, (version) => ask(selected, version));

async function ask(selected: Selected, { processDefinitionKey, processDefinitionId }: ProcessDefinition) {
  const [model, { items }] = await Promise.all([
    modelOf(processDefinitionKey, processDefinitionId),
    post<Found<ElementStatistics>>(`process-definitions/${processDefinitionKey}/statistics/element-instances`, {
      filter: within(selected.filter),
    }),
  ]);
  const sources = items.filter((one) => one.active + one.incidents && model?.nodes.get(one.elementId)?.parent);
  if (!model || !sources.length) throw new Error(NOTHING_TO_DO);

  function next(form: HTMLFormElement) {
    const [from = '', to = ''] = ['from', 'to'].map((name) => String(new FormData(form).get(name)));
    return askForMany(selected, {
      path: 'modification',
      title: 'Modify instances',
      text: `will be moved from “${nameIn(model, from)}” to “${nameIn(model, to)}”.`,
      only: { processDefinitionKey, elementId: from, elementInstanceState: 'ACTIVE' },
      more: { moveInstructions: [{ sourceElementId: from, targetElementId: to }] },
    });
  }

  show(
    <Dialog title="Modify instances" confirm="Next" onConfirm={next}>
      <Field label="Source element">
        <select name="from">
          {sources.map((one) => (
            <option key={one.elementId} value={one.elementId}>
              {nameIn(model, one.elementId)} ({count(one.active + one.incidents)})
            </option>
          ))}
        </select>
      </Field>
      <Field label="Target element">
        <select name="to" required>
          <option value="">Choose</option>
          {elementsOf(model)
            .filter((one) => CAN_BEGIN.test(one.type))
            .map((one) => (
              <option key={one.id} value={one.id}>
                {nameIn(model, one.id)}
              </option>
            ))}
        </select>
      </Field>
    </Dialog>,
  );
}
