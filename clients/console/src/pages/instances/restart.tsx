// Begins ended instances anew: one, at an element of the user's choice, or all that are selected.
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
      In the newest version of the process
    </label>
    <label class="choice">
      <input type="checkbox" name="again" />
      Even if it was restarted before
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
    notify(result.status === 'RESTARTED' ? 'Instance restarted' : 'It was restarted before, as this instance');
  }
  show(
    <Dialog title="Restart this instance?" confirm="Restart instance" onConfirm={restart}>
      <p>A new instance begins with the variables, tags and business id that this one had at its end.</p>
      <Field label="Begin at">
        <select name="at">
          <option value="">Its start</option>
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
    throw new Error(`Select at most ${count(MOST)} instances, or use “skep restart”, which takes any number.`);
  const number = counted(page.totalItems, 'instance');
  async function restart(form: HTMLFormElement) {
    const { results } = await post<Restarts>('process-instances/restart', { filter, ...planOf(form) });
    const having = (status: Restart['status']) => results.filter((one) => one.status === status).length;
    const failed = results.filter((one) => one.message);
    const said = [`${counted(having('RESTARTED'), 'instance')} restarted`];
    if (having('ALREADY_RESTARTED')) said.push(`${count(having('ALREADY_RESTARTED'))} had been before`);
    if (failed.length) throw new Error(`${said.join(', ')}, ${count(failed.length)} not: ${failed[0]!.message}`);
    notify(said.join(', '));
    onBegun();
  }
  show(
    <Dialog title="Restart instances" confirm={`Restart ${number}`} onConfirm={restart}>
      <p>
        <strong>{number}</strong> that have ended will begin anew from their start, with the variables that they had at
        their end.
      </p>
      <FilterReading filter={filter} />
      <Choices />
    </Dialog>,
  );
}
