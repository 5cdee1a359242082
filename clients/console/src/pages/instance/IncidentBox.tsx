// An incident, with what can be done about it.
import { to } from '../../app/address';
import { useCommand } from '../../app/command';
import { REPAIR_INSTANCE } from '../../app/needs';
import { lacks } from '../../app/user';
import { nameIn } from '../../diagram/model';
import { useModel } from '../../diagram/models';
import { Button } from '../../ui/Button';
import { CopyButton } from '../../ui/Copy';
import { show } from '../../ui/Dialog';
import { incidentType } from '../../ui/format';
import { IncidentCause, useExplanation } from './IncidentCause';
import { isStale, ownInputs } from './Inputs';
import type { PlacedIncident } from './reasons';
import { retry } from './repair';
import { WideText } from './WideText';

interface IncidentProps {
  incident: PlacedIncident;
  /** Of the page's instance. */
  processId: string;
  /** Why the page's instance takes no command. */
  obstacle: string | undefined;
  /** Whether the element's expressions are shown next to the box anyway. */
  isBesideExpressions?: boolean;
}

export function IncidentBox({ incident, processId, obstacle, isBesideExpressions }: IncidentProps) {
  const { errorType, errorMessage, within, elementId, elementInstanceKey } = incident;
  const { run, busy } = useCommand();
  const model = useModel(within?.processDefinitionKey, within?.processDefinitionId);
  const title = incidentType(errorType);
  const ofCalled = within?.state === 'SUSPENDED' ? 'The called instance is suspended. Resume it first.' : undefined;
  const disabled = lacks(REPAIR_INSTANCE, within?.processDefinitionId ?? processId) ?? (within ? ofCalled : obstacle);
  const explanation = useExplanation(incident);
  const inputs = explanation.data?.canRetryWithCurrentInputs ? ownInputs(explanation.data) : [];
  const stale = inputs.filter(isStale).map((one) => one.name);

  async function click({ currentTarget }: MouseEvent, withCurrentInputs: boolean) {
    const heading = (currentTarget as Element).closest('section')?.querySelector('h2');
    await run('Retried', () => retry(incident, withCurrentInputs));
    // The button goes with its incident, and the keyboard must not lose its place.
    if (document.activeElement === currentTarget || document.activeElement === document.body) heading?.focus();
  }

  return (
    <div class="reason incident">
      <strong>{title}</strong>
      {within && (
        <p>
          In the called process{' '}
          <a href={to(['instance', within.processInstanceKey], { element: elementInstanceKey })}>
            {within.processDefinitionName || within.processDefinitionId}, at {nameIn(model, elementId)}
          </a>
        </p>
      )}
      <p class="user-text instance-clamped">{errorMessage || 'No error message.'}</p>
      {stale.length > 0 && (
        <p class="user-text" role="status">
          <strong>“Retry” keeps the old value of {stale.join(', ')}.</strong> To use the changed variables, click “Retry
          with current inputs”.
        </p>
      )}
      <div class="row-actions">
        <Button
          kind={stale.length ? undefined : 'primary'}
          busy={busy}
          disabled={disabled}
          onClick={(event) => click(event, false)}
        >
          Retry
        </Button>
        {inputs.some((one) => one.state !== 'CURRENT') && (
          <Button
            kind={stale.length ? 'primary' : undefined}
            busy={busy}
            disabled={disabled}
            onClick={(event) => click(event, true)}
          >
            Retry with current inputs
          </Button>
        )}
        {errorMessage && (
          <>
            <Button kind="plain" onClick={() => show(<WideText title={title} text={errorMessage} what="Message" />)}>
              View message
            </Button>
            <CopyButton text={errorMessage} what="Message">
              Copy message
            </CopyButton>
            <a
              class="button plain"
              href={to('instances', { state: 'active', incident: 'yes', error: errorMessage.slice(0, 100) })}
            >
              Find instances with this error
            </a>
          </>
        )}
      </div>
      <IncidentCause incident={incident} explanation={explanation} withExpressions={!isBesideExpressions} />
    </div>
  );
}
