// Starts a rollout, or changes its share, condition and guard.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { ReleaseRollout, ReleaseRolloutRequest, RolloutStatus, RolloutVersion } from '../../api/types';
import { useConflictCheck } from '../../app/conflict';
import { describeGuard, describeShare } from '../../rollout/terms';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { numberInput, parseNumber } from '../../ui/number';
import { changeRollout, readStatus } from './calls';
import { VersionField } from './VersionField';

const SHARE = 'Share in %';
const LIMIT = 'Incident limit in %';
const MINIMUM = 'Minimum number of instances';

function required(label: string, text: string | undefined, min: number, max: number, isWhole: boolean) {
  const value = parseNumber(label, text, min, max, isWhole);
  if (value === null) throw new Error(`Enter a number for “${label}”.`);
  return value;
}

function describe(rollout: ReleaseRollout | null) {
  if (!rollout) return 'ended';
  if (rollout.guardStop) return 'stopped by its guard';
  const guard = rollout.guard ? `the guard ${describeGuard(rollout.guard)}` : 'there is no guard';
  return `${'version' in rollout ? `version ${rollout.version}` : 'the release'} gets ${describeShare(rollout)}, and ${guard}`;
}

/** The first of the `candidates` is selected. */
export function RolloutDialog({ status, candidates }: { status: RolloutStatus; candidates: RolloutVersion[] }) {
  const [version, setVersion] = useState(candidates[0]!.version);
  return (
    <TermsDialog
      title={status.rollout?.state === 'RUNNING' ? 'Change the rollout' : 'Start a rollout'}
      rollout={status.rollout}
      read={async () => (await readStatus(status)).rollout}
      send={(terms) => changeRollout(status, { version, ...terms })}
    >
      <VersionField label="Version" status={status} versions={candidates} value={version} onChange={setVersion} />
      {status.rollout && status.rollout.version !== version && (
        <p>This ends the rollout of version {status.rollout.version}.</p>
      )}
    </TermsDialog>
  );
}

interface TermsProps {
  title: string;
  /** As the page showed it when the dialog was opened. */
  rollout: ReleaseRollout | null;
  read: () => Promise<ReleaseRollout | null>;
  send: (terms: ReleaseRolloutRequest) => Promise<unknown>;
  /** Say what is rolled out. */
  children: ComponentChildren;
}

/** For the rollout of a process or a release. */
export function TermsDialog({ title, rollout, read, send, children }: TermsProps) {
  const running = rollout?.state === 'RUNNING' ? rollout : undefined;
  const [isGuarded, setGuarded] = useState(Boolean(running?.guard));
  const checkUnchanged = useConflictCheck('The rollout', rollout, read, describe);

  async function save(form: HTMLFormElement) {
    const typed = Object.fromEntries(new FormData(form)) as Record<string, string>;
    const percent = required(SHARE, typed.percent, 0, 100, false);
    const guard = isGuarded
      ? {
          maxIncidentPercent: required(LIMIT, typed.limit, 0, 99.99, false),
          minInstances: required(MINIMUM, typed.minimum, 1, 1_000_000_000, true),
        }
      : null;
    await checkUnchanged();
    await send({ percent, condition: typed.condition?.trim() || null, guard });
  }

  return (
    <Dialog
      title={title}
      confirm={running ? 'Save' : 'Start'}
      done={running ? 'Rollout saved' : 'Rollout started'}
      onConfirm={save}
    >
      {children}
      <Field label={SHARE} hint="Of the new instances. The same business ID always gets the same version.">
        <input {...numberInput('percent', running?.percent ?? 5)} />
      </Field>
      <Field
        label="Condition"
        hint={'Optional FEEL, such as region = "EU". The share then applies to the instances that meet it.'}
      >
        <input name="condition" class="mono" defaultValue={running?.condition ?? ''} autocomplete="off" />
      </Field>
      <Field label="Guard: roll back when too many instances fail or stall" inline>
        <input type="checkbox" checked={isGuarded} onChange={() => setGuarded(!isGuarded)} />
      </Field>
      {isGuarded && (
        <>
          <Field label={LIMIT} hint="Percentage points above the default version, for instances that fail or stall.">
            <input {...numberInput('limit', running?.guard?.maxIncidentPercent ?? 10)} />
          </Field>
          <Field label={MINIMUM} hint="The limit applies once this many have got that far.">
            <input {...numberInput('minimum', running?.guard?.minInstances ?? 20)} />
          </Field>
        </>
      )}
    </Dialog>
  );
}
