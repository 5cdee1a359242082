// An incident: its cause as the server words it, and what can be done about it.
import type { ComponentChildren } from 'preact';
import type { ExplainedElement, Incident } from '../../api/types';
import { to } from '../../app/address';
import { useCommand } from '../../app/command';
import { useLive } from '../../app/live';
import { REPAIR_INSTANCE } from '../../app/needs';
import { lacks } from '../../app/user';
import { nameIn } from '../../diagram/model';
import { useModel } from '../../diagram/models';
import { IncidentNotes } from '../../notes/InstanceNotes';
import { Button } from '../../ui/Button';
import { show } from '../../ui/Dialog';
import { incidentType } from '../../ui/format';
import { readExplanation, Unexplained } from './Expressions';
import { useBlame } from './faulty';
import { Fact } from './Head';
import { Inputs, isStale, ownInputs } from './Inputs';
import type { PlacedIncident } from './reasons';
import { retry } from './repair';
import { obstacleOf, type Standing } from './standing';
import { WideText } from './WideText';

/** The cause of an incident does not change, but what its element would receive follows the variables. */
const useExplanation = ({ incidentKey, processInstanceKey, elementInstanceKey }: Incident) =>
  useLive((signal) => readExplanation(processInstanceKey, elementInstanceKey, signal), [incidentKey], {
    quiet: true,
    concerns: (change) =>
      change.entities.includes('variables') && change.processInstanceKeys.includes(processInstanceKey),
    everyMs: 30_000,
  });

interface IncidentProps {
  incident: PlacedIncident;
  /** Of the page's instance. */
  standing: Standing;
}

export function IncidentBox({ incident, standing }: IncidentProps) {
  const { incidentKey, errorType, errorMessage, within, elementId, elementInstanceKey, jobKey } = incident;
  const model = useModel(within?.processDefinitionKey, within?.processDefinitionId);
  const { data: element, error } = useExplanation(incident);
  const found = element?.incidents.find((one) => one.incidentKey === incidentKey);
  useBlame(found && !within ? found.flowIds : []);
  const title = incidentType(errorType);
  // The message of an expression would only flash up before its cause replaces it.
  const hasMessage = found ? !found.coversMessage : Boolean(jobKey || error || element !== undefined);
  const view = errorMessage && (
    <Button kind="plain" onClick={() => show(<WideText title={title} text={errorMessage} what="Message" />)}>
      View message
    </Button>
  );

  return (
    <div class="reason incident">
      <strong class="user-text">{found?.cause ?? title}</strong>
      {within && (
        <p>
          In the called process{' '}
          <a href={to(['instance', within.processInstanceKey], { element: elementInstanceKey })}>
            {within.processDefinitionName || within.processDefinitionId}, at{' '}
            {element?.elementName ?? nameIn(model, elementId)}
          </a>
        </p>
      )}
      {hasMessage && <p class="user-text instance-clamped">{errorMessage || 'No error message.'}</p>}
      {found && found.facts.length > 0 && (
        <dl class="facts small">
          {found.facts.map(({ name, value }, at) => (
            <Fact key={at} name={name}>
              {value.startsWith('=') ? <code>{value}</code> : value}
            </Fact>
          ))}
        </dl>
      )}
      {found &&
        element?.notes.map((note) => (
          <p key={note} class="hint">
            {note}
          </p>
        ))}
      {!element && <Unexplained error={error} />}
      {element && !standing.past && <Inputs element={element} instanceKey={incident.processInstanceKey} />}
      {standing.past ? (
        <div class="row-actions">{view}</div>
      ) : (
        <Repair incident={incident} standing={standing} element={element}>
          {view}
          {errorMessage && (
            <a
              class="button plain"
              title="Find instances with this error"
              href={to('instances', { state: 'active', incident: 'yes', error: errorMessage.slice(0, 100) })}
            >
              Find similar
            </a>
          )}
        </Repair>
      )}
    </div>
  );
}

interface RepairProps extends IncidentProps {
  element: ExplainedElement | null | undefined;
  /** Further actions. */
  children: ComponentChildren;
}

function Repair({ incident, standing: { instance }, element, children }: RepairProps) {
  const { within } = incident;
  const { run, busy } = useCommand();
  const ofCalled = within?.state === 'SUSPENDED' ? 'The called instance is suspended. Resume it first.' : undefined;
  const disabled =
    lacks(REPAIR_INSTANCE, (within ?? instance).processDefinitionId) ?? (within ? ofCalled : obstacleOf(instance));
  const inputs = element?.canRetryWithCurrentInputs ? ownInputs(element) : [];
  const stale = inputs.filter(isStale).map((one) => one.name);

  async function click({ currentTarget }: MouseEvent, withCurrentInputs: boolean) {
    const heading = (currentTarget as Element).closest('section')?.querySelector('h2');
    await run('Retried', () => retry(incident, withCurrentInputs));
    // The button goes with its incident, and the keyboard must not lose its place.
    if (document.activeElement === currentTarget || document.activeElement === document.body) heading?.focus();
  }

  return (
    <>
      {stale.length > 0 && (
        <p class="user-text incident-stale" role="status">
          “Retry” keeps the old value of {stale.join(', ')}.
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
        <IncidentNotes incident={incident} />
        {children}
      </div>
    </>
  );
}
