// Which instance it is, and the commands for the whole of it.
import type { ComponentChildren } from 'preact';
import { get, post, Problem } from '../../api/client';
import type { InstanceScenario, ProcessInstance } from '../../api/types';
import { go, to } from '../../app/address';
import { useCommand } from '../../app/command';
import { useNow } from '../../app/live';
import {
  CANCEL_INSTANCE,
  DELETE_INSTANCE,
  MODIFY_INSTANCE,
  READ_PROCESS,
  REPAIR_INSTANCE,
  RESTART_INSTANCE,
  SUSPEND_INSTANCE,
  UPDATE_INSTANCE,
} from '../../app/needs';
import { lacks } from '../../app/user';
import { MigrationDialog } from '../../migration/MigrationDialog';
import { CancellationReason, ReasonField, reasonIn } from '../../notes/CancellationReason';
import { Button } from '../../ui/Button';
import { KeyText } from '../../ui/Copy';
import { download } from '../../ui/csv';
import { Dialog, show } from '../../ui/Dialog';
import { Field } from '../../ui/Field';

import { PageHead } from '../../ui/Page';
import { State } from '../../ui/State';
import { tenantInLink } from '../../ui/TenantChoice';
import { Time } from '../../ui/Time';
import { RESTART_TAG, restartedFrom, useRestarts } from '../instances/related';
import { durationOf, obstacleOf, runs, type Standing } from './standing';
import { AtStep } from './StepSlider';
import { Trace } from './Trace';

export const Fact = ({ name, children }: { name: string; children: ComponentChildren }) =>
  children ? (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  ) : null;

export interface HeadProps {
  standing: Standing;
  isModifying: boolean;
  onModify: () => void;
}

export function Head(props: HeadProps) {
  const { instance, past } = props.standing;
  const { processDefinitionId: id, parentProcessInstanceKey: parent, rootProcessInstanceKey: root } = instance;
  const name = instance.processDefinitionName || id;
  const nowMs = useNow();
  const original = restartedFrom(instance);
  const restarts = useRestarts([instance])(instance.processInstanceKey);
  return (
    <PageHead
      class="instance-head"
      title={
        <>
          {name} <State state={instance.state} hasIncident={instance.hasIncident} />
          <AtStep standing={props.standing} />
        </>
      }
      crumbs={
        <>
          <a href="#/instances">Instances</a> /{' '}
          <a href={to('instances', { process: id, tenant: tenantInLink(instance.tenantId), state: 'active' })}>
            {name}
          </a>
        </>
      }
      actions={
        <>
          {!past && !runs(instance) && <SaveAsTest instance={instance} />}
          {!past && !runs(instance) && !parent && <Restart instance={instance} />}
          {!past && (runs(instance) ? <Commands {...props} /> : <Delete instance={instance} />)}
          {parent && (
            <a class="button" href={to(['instance', root ?? parent])}>
              Open root instance
            </a>
          )}
        </>
      }
    >
      <dl class="facts">
        <Fact name="Key">
          <KeyText value={instance.processInstanceKey} />
        </Fact>
        <Fact name="Version">
          {instance.processDefinitionVersion}
          {instance.processDefinitionVersionTag && ` (${instance.processDefinitionVersionTag})`}
        </Fact>
        <Fact name="Business ID">
          {instance.businessId ?? (instance.state === 'ACTIVE' && !parent && !past && <AssignId instance={instance} />)}
        </Fact>
        <Fact name="Imported from">
          {instance.importSource && [instance.importSource, instance.importId].filter(Boolean).join(', as ')}
        </Fact>
        <Fact name="Tenant">{instance.tenantId !== '<default>' && instance.tenantId}</Fact>
        <Fact name="Started">
          <Time iso={instance.startDate} />
        </Fact>
        <Fact name="Ended">{instance.endDate && <Time iso={instance.endDate} />}</Fact>
        <Fact name={instance.endDate ? 'Duration' : 'Running for'}>{durationOf(instance, past, nowMs)}</Fact>
        <Fact name="Called by">
          {parent && <a href={to(['instance', parent], { element: instance.parentElementInstanceKey })}>{parent}</a>}
        </Fact>
        <Fact name="Restart of">{original && <a href={to(['instance', original])}>{original}</a>}</Fact>
        <Fact name="Restarted as">
          {restarts.length > 0 &&
            !past &&
            restarts.map((key, at) => (
              <span key={key}>
                {at > 0 && ', '}
                <a href={to(['instance', key])}>{key}</a>
              </span>
            ))}
        </Fact>
        <Fact name="Tags">{instance.tags?.filter((tag) => tag !== RESTART_TAG + original).join(', ')}</Fact>
        <Fact name="Trace">
          {instance.traceId && <Trace instanceKey={instance.processInstanceKey} traceId={instance.traceId} />}
        </Fact>
        {instance.state === 'TERMINATED' && <CancellationReason instanceKey={instance.processInstanceKey} />}
      </dl>
    </PageHead>
  );
}

function Commands({ standing: { instance }, isModifying, onModify }: HeadProps) {
  const { processInstanceKey: key, processDefinitionKey, parentProcessInstanceKey: parent } = instance;
  const { run, busy } = useCommand();
  const isSuspended = instance.state === 'SUSPENDED';
  const id = instance.processDefinitionId;

  const toggle = () =>
    run(isSuspended ? 'Instance resumed' : 'Instance suspended', () =>
      post(`process-instances/${key}/${isSuspended ? 'resumption' : 'suspension'}`).catch((problem: unknown) => {
        // The instance is already in the requested state: another caller was faster.
        if (!(problem instanceof Problem && problem.status === 409)) throw problem;
      }),
    );
  const cancel = () =>
    show(
      <Dialog
        title="Cancel this instance?"
        confirm="Cancel instance"
        danger
        done="Instance canceled"
        onConfirm={(form) => post(`process-instances/${key}/cancellation`, reasonIn(form))}
      >
        <p>All active elements and called process instances are terminated. This cannot be undone.</p>
        <ReasonField />
      </Dialog>,
    );

  return (
    <>
      <Button disabled={lacks(SUSPEND_INSTANCE, id)} busy={busy} onClick={toggle}>
        {isSuspended ? 'Resume' : 'Suspend'}
      </Button>
      <Button
        disabled={lacks(MODIFY_INSTANCE, id) ?? lacks(READ_PROCESS, id) ?? obstacleOf(instance)}
        pressed={isModifying}
        onClick={onModify}
      >
        Modify
      </Button>
      <Button
        disabled={lacks(REPAIR_INSTANCE, id) ?? lacks(READ_PROCESS, id)}
        onClick={() => show(<MigrationDialog definitionKey={processDefinitionKey} instanceKey={key} />)}
      >
        Migrate
      </Button>
      <Button
        kind="danger"
        disabled={
          lacks(CANCEL_INSTANCE, id) ??
          (parent && 'This instance was started by a call activity. Cancel the root instance instead.')
        }
        onClick={cancel}
      >
        Cancel instance
      </Button>
    </>
  );
}

function AssignId({ instance }: { instance: ProcessInstance }) {
  const path = `process-instances/${instance.processInstanceKey}/business-id-assignment`;
  const ask = () =>
    show(
      <Dialog
        title="Set the business ID of this instance"
        confirm="Set business ID"
        done="Business ID set"
        onConfirm={(form) => post(path, { businessId: new FormData(form).get('businessId') })}
      >
        <Field label="Business ID" hint="It cannot be changed later. New jobs, tasks and subscriptions inherit it">
          <input name="businessId" required maxLength={256} />
        </Field>
      </Dialog>,
    );
  return (
    <Button kind="plain" disabled={lacks(UPDATE_INSTANCE, instance.processDefinitionId)} onClick={ask}>
      Set ID
    </Button>
  );
}

function Restart({ instance }: { instance: ProcessInstance }) {
  const { run, busy } = useCommand();
  const ask = () => run('', async () => (await import('../instances/restart')).askToRestart(instance));
  return (
    <Button disabled={lacks(RESTART_INSTANCE, instance.processDefinitionId)} busy={busy} onClick={ask}>
      Restart
    </Button>
  );
}

function SaveAsTest({ instance }: { instance: ProcessInstance }) {
  const { run, busy } = useCommand();
  const save = () =>
    run('Scenario saved. Put it next to the models, and run “skep test”', async () => {
      const scenario = await get<InstanceScenario>(`process-instances/${instance.processInstanceKey}/scenario`);
      download(scenario.fileName, new Blob([scenario.content], { type: 'application/yaml' }));
    });
  return (
    <Button disabled={lacks(READ_PROCESS, instance.processDefinitionId)} busy={busy} onClick={save}>
      Save as test
    </Button>
  );
}

function Delete({ instance }: { instance: ProcessInstance }) {
  async function remove() {
    await post(`process-instances/${instance.processInstanceKey}/deletion`);
    go(to('instances', { process: instance.processDefinitionId, tenant: tenantInLink(instance.tenantId) }));
  }
  const ask = () =>
    show(
      <Dialog title="Delete this instance?" confirm="Delete instance" danger done="Instance deleted" onConfirm={remove}>
        <p>The instance, its elements and its variables are deleted from the history. This cannot be undone.</p>
      </Dialog>,
    );
  return (
    <Button kind="danger" disabled={lacks(DELETE_INSTANCE, instance.processDefinitionId)} onClick={ask}>
      Delete
    </Button>
  );
}
