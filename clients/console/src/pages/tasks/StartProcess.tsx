// Starting a process from the inbox: choosing it, and filling in its start form.
import { useRef, useState } from 'preact/hooks';
import { explain, get, post } from '../../api/client';
import type { CreatedProcessInstance, StartableProcess, StartableProcesses } from '../../api/types';
import { useLive } from '../../app/live';
import { CREATE_INSTANCE, READ_PROCESS } from '../../app/needs';
import { may } from '../../app/user';
import { type FormHandle, FormView } from '../../form/FormView';
import { chooseVersion, targetOf } from '../../form/start-version';
import { t } from '../../i18n/strings';
import { Button } from '../../ui/Button';
import { close, Dialog, show } from '../../ui/Dialog';
import { DiscardQuestion } from '../../ui/Discard';
import { Empty, Loading } from '../../ui/Empty';
import { Field } from '../../ui/Field';
import { Table } from '../../ui/Table';
import { VariablesEditor, type VariablesHandle } from '../../variables/VariablesEditor';
import type { Started } from './StartedNote';
import { withTenant } from './task';

const ONCE = { concerns: () => false, quiet: true };

export const mayStart = () => may('work') || (may(CREATE_INSTANCE) && may(READ_PROCESS));

const titleOf = ({ name, processDefinitionId, tenantId }: StartableProcess) =>
  withTenant(name || processDefinitionId, tenantId);

const Unread = ({ error }: { error: unknown }) =>
  error ? (
    <p class="problem user-text" role="alert">
      {explain(error)}
    </p>
  ) : (
    <Loading />
  );

export function StartProcess({ onStarted }: { onStarted: (started: Started) => void }) {
  const { data, error } = useLive((signal) => get<StartableProcesses>('startable-processes', signal), [], ONCE);
  const [text, setText] = useState('');
  const matches = (data?.items ?? [])
    .filter((one) => `${titleOf(one)} ${one.processDefinitionId}`.toLowerCase().includes(text.trim().toLowerCase()))
    .sort((a, b) => titleOf(a).localeCompare(titleOf(b)));
  return (
    <Dialog title={t.start.title}>
      <Field label={t.start.search}>
        <input type="search" value={text} onInput={(event) => setText(event.currentTarget.value)} />
      </Field>
      {!data && <Unread error={error} />}
      {data && !matches.length && <Empty title={data.items.length ? t.start.noMatch : t.start.none} />}
      {matches.length > 0 && (
        <Table label={t.start.list}>
          <tbody>
            {matches.map((one) => (
              <tr key={one.processDefinitionKey}>
                <td class="main user-text">{titleOf(one)}</td>
                <td class="number">
                  <Button
                    aria-label={t.start.named(titleOf(one))}
                    onClick={() => show(<StartForm process={one} onStarted={onStarted} />)}
                  >
                    {t.start.confirm}
                  </Button>
                </td>
              </tr>
            ))}
          </tbody>
        </Table>
      )}
    </Dialog>
  );
}

function StartForm({ process, onStarted }: { process: StartableProcess; onStarted: (started: Started) => void }) {
  const { tenantId } = process;
  const { data, error } = useLive((signal) => chooseVersion(process, signal), [], ONCE);
  // A version that is deployed or drawn meanwhile does not take away what was typed.
  const chosen = useRef(data);
  const version = (chosen.current ??= data);
  const form = version?.form;
  const filled = useRef<FormHandle>(null);
  const editor = useRef<VariablesHandle>(null);
  const around = useRef<HTMLDivElement>(null);
  const [businessId, setBusinessId] = useState('');
  const [hasEntered, setEntered] = useState(false);
  const [isAsking, setAsking] = useState(false);
  const name = titleOf(process);

  async function start() {
    const variables = form ? (await filled.current?.submit(tenantId))?.variables : editor.current?.read();
    if (!variables || !version) return false;
    const { processInstanceKey } = await post<CreatedProcessInstance>('process-instances', {
      ...(await targetOf(process, version)),
      tenantId,
      variables,
      businessId: businessId.trim() || undefined,
    });
    onStarted({ name, processInstanceKey });
    return true;
  }

  return (
    <>
      <Dialog
        title={t.start.named(name)}
        confirm={t.start.confirm}
        done={t.start.started(name)}
        disabled={!version}
        wide
        onConfirm={start}
        onDecline={hasEntered || businessId ? () => setAsking(true) : undefined}
      >
        {!version && <Unread error={error} />}
        {form && (
          <div ref={around}>
            <FormView
              schema={form.schema}
              handle={filled}
              onChange={() => setEntered(true)}
              onSubmit={() => around.current?.closest('form')?.requestSubmit()}
            />
          </div>
        )}
        {version && !form && (
          <>
            <p>{t.start.noForm}</p>
            <VariablesEditor handle={editor} onChange={() => setEntered(true)} />
          </>
        )}
        <Field label={t.field.businessId} hint={t.start.businessIdHint}>
          <input value={businessId} onInput={(event) => setBusinessId(event.currentTarget.value)} />
        </Field>
      </Dialog>
      {isAsking && <DiscardQuestion onDiscard={close} onClose={() => setAsking(false)} />}
    </>
  );
}
