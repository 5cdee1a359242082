// Restarts ended instances: one, at an element that the user chooses, or all selected ones.
import { post, search, unlessForbidden } from '../../api/client';
import type { ProcessInstance, Restart, Restarts } from '../../api/types';
import { go, to } from '../../app/address';
import { notify } from '../../app/notice';
import { elementsOf, nameIn } from '../../diagram/model';
import { modelOf } from '../../diagram/models';
import { FilterReading } from '../../search/FilterReading';
import { Dialog, show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { count, counted } from '../../ui/format';
import { NOTHING_TO_DO, type Selected } from './batch';
import { within } from './filters';
import { CAN_BEGIN } from './modify-many';

/** How many the server restarts in one call. */
const MOST = 1000;
const ENDED_ROOTS = { state: { $in: ['COMPLETED', 'TERMINATED'] }, parentProcessInstanceKey: { $exists: false } };

const Choices = () => (
  <>
    <label class="choice">
      <input type="checkbox" name="newest" />
      Use the latest version of the process
    </label>
    <label class="choice">
      <input type="checkbox" name="again" />
      Restart even if already restarted
    </label>
  </>
);

function planOf(form: HTMLFormElement) {
  const given = new FormData(form);
  const elementId = given.get('at');
  return {
    again: given.has('again'),
    ...(given.has('newest') && { processDefinitionVersion: -1 }),
    ...(elementId && { startInstructions: [{ elementId }] }),
  };
}

export async function askToRestart({ processInstanceKey, processDefinitionKey, processDefinitionId }: ProcessInstance) {
  const model = await unlessForbidden(modelOf(processDefinitionKey, processDefinitionId), null);
  async function restart(form: HTMLFormElement) {
    const result = await post<Restart>(`process-instances/${processInstanceKey}/restart`, planOf(form));
    go(to(['instance', result.processInstanceKey!]));
    notify(result.status === 'RESTARTED' ? 'Instance restarted' : 'Already restarted as this instance');
  }
  show(
    <Dialog title="Restart this instance?" confirm="Restart instance" onConfirm={restart}>
      <p>A new instance starts with the variables, tags and business ID that this instance had when it ended.</p>
      <Field label="Start at">
        <select name="at">
          <option value="">Start event</option>
          {model &&
            elementsOf(model)
              .filter((one) => CAN_BEGIN.test(one.type))
              .map((one) => (
                <option key={one.id} value={one.id}>
                  {nameIn(model, one.id)}
                </option>
              ))}
        </select>
      </Field>
      <Choices />
    </Dialog>,
  );
}

export async function askToRestartMany({ filter, onBegun }: Selected) {
  const { page } = await search('process-instances', { filter: within(filter, ENDED_ROOTS), limit: 1 });
  if (!page.totalItems) throw new Error(NOTHING_TO_DO);
  if (page.totalItems > MOST)
    throw new Error(`Select at most ${count(MOST)} instances, or use “skep instance restart”, which has no limit.`);
  const number = counted(page.totalItems, 'instance');
  async function restart(form: HTMLFormElement) {
    const { results } = await post<Restarts>('process-instances/restart', {
      filter,
      expectedCount: page.totalItems,
      ...planOf(form),
    });
    const having = (status: Restart['status']) => results.filter((one) => one.status === status).length;
    const failed = results.filter((one) => one.message);
    const said = [`${counted(having('RESTARTED'), 'instance')} restarted`];
    if (having('ALREADY_RESTARTED')) said.push(`${count(having('ALREADY_RESTARTED'))} already restarted`);
    if (failed.length) throw new Error(`${said.join(', ')}, ${count(failed.length)} failed: ${failed[0]!.message}`);
    notify(said.join(', '));
    onBegun();
  }
  show(
    <Dialog title="Restart instances" confirm={`Restart ${number}`} onConfirm={restart}>
      <p>
        <strong>{number}</strong> will be restarted from the beginning with the final variable values. Only finished
        instances are restarted.
      </p>
      <FilterReading filter={filter} />
      <Choices />
    </Dialog>,
  );
}
