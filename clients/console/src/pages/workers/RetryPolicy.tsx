// The retry policy that is set for a job type.
import { call } from '../../api/client';
import type { JobTypeSetting, RetryPolicy } from '../../api/types';
import { useCommand } from '../../app/command';
import { useConflictCheck } from '../../app/conflict';
import { SUSPEND_INSTANCE } from '../../app/needs';
import { lacks } from '../../app/user';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { DURATION_HINT, isoDuration } from '../../ui/duration';
import { Field } from '../../ui/Field';
import { numberInput, parseNumber } from '../../ui/number';
import { Section } from '../../ui/Page';
import { pathOf, type NamedType, readSetting } from './settings';

function describePolicy({ backoff, multiplier, maxBackoff, jitter, noRetryOn, maxTimeouts }: RetryPolicy) {
  return [
    backoff && `Backoff ${backoff.replaceAll(',', ', ')}`,
    multiplier > 1 && `then multiplied by ${multiplier} after each failure`,
    maxBackoff && `maximum ${maxBackoff}`,
    jitter > 0 && `up to ${Math.round(jitter * 1000) / 10}% shorter (jitter)`,
    noRetryOn.length > 0 && `${backoff ? 'no' : 'No'} retry on ${noRetryOn.map((one) => `“${one}”`).join(', ')}`,
    maxTimeouts && `${backoff || noRetryOn.length > 0 ? 'incident' : 'Incident'} at timeout ${maxTimeouts}`,
  ]
    .filter(Boolean)
    .join('; ');
}

export function RetryPolicyOfType({ type, setting }: { type: NamedType; setting: JobTypeSetting | undefined }) {
  const { run, busy } = useCommand();
  const policy = setting?.retryPolicy;
  const lack = lacks(SUSPEND_INSTANCE, '*');
  return (
    <Section title="Retry policy" card>
      <p class={policy ? 'user-text' : 'quiet'}>
        {policy ? describePolicy(policy) : 'No retry policy is set for this job type. Models may define their own.'}
      </p>
      <div class="actions">
        <Button disabled={lack} onClick={() => show(<EditPolicy type={type} policy={policy} />)}>
          {policy ? 'Change retry policy' : 'Set retry policy'}
        </Button>
        {policy && (
          <Button
            kind="plain"
            busy={busy}
            disabled={lack}
            onClick={() => run('Retry policy removed', () => call('DELETE', pathOf(type, 'retry-policy')))}
          >
            Remove retry policy
          </Button>
        )}
      </div>
    </Section>
  );
}

function EditPolicy({ type, policy }: { type: NamedType; policy?: RetryPolicy | null }) {
  const read = async () => (await readSetting(type))?.retryPolicy;
  const checkUnchanged = useConflictCheck('The retry policy', policy, read, (one) =>
    one ? describePolicy(one) : 'not set',
  );
  async function save(form: HTMLFormElement) {
    const typed = Object.fromEntries(new FormData(form)) as Record<string, string>;
    const body = {
      backoff:
        typed.backoff?.trim() &&
        typed.backoff
          .split(',')
          .map((one) => isoDuration('Backoff', one))
          .join(','),
      multiplier: parseNumber('Multiplier', typed.multiplier, 1, 100, false) ?? 1,
      maxBackoff: typed.maxBackoff?.trim() && isoDuration('Maximum', typed.maxBackoff),
      jitter: parseNumber('Jitter', typed.jitter, 0, 1, false) ?? 0,
      noRetryOn: typed.noRetryOn?.split(/\r?\n/).filter((line) => line.trim()),
      maxTimeouts: parseNumber('Timeout limit', typed.maxTimeouts, 1, 1_000_000),
    };
    await checkUnchanged();
    return call('PUT', pathOf(type, 'retry-policy'), { body });
  }
  return (
    <Dialog title={`Retry policy of “${type.jobType}”`} confirm="Save" done="Retry policy saved" onConfirm={save}>
      <p>Applies from the next failure. Overrides the model’s policy. A backoff set by the worker overrides both.</p>
      <Field label="Backoff" hint="A duration such as 30s or PT30S, or one per failure: 1m,5m,1h">
        <input name="backoff" defaultValue={policy?.backoff ?? ''} autocomplete="off" />
      </Field>
      <Field label="Multiplier" hint="The factor by which the last backoff grows with each further failure">
        <input {...numberInput('multiplier', policy?.multiplier ?? 1)} />
      </Field>
      <Field label="Maximum" hint={DURATION_HINT}>
        <input name="maxBackoff" defaultValue={policy?.maxBackoff ?? ''} autocomplete="off" />
      </Field>
      <Field label="Jitter" hint="The largest fraction by which a delay is randomly shortened, from 0 to 1">
        <input {...numberInput('jitter', policy?.jitter ?? 0)} />
      </Field>
      <Field
        label="No retry on"
        hint="One text per line. An error message that contains one of them raises an incident immediately."
      >
        <textarea name="noRetryOn" rows={3} defaultValue={policy?.noRetryOn.join('\n') ?? ''} />
      </Field>
      <Field label="Timeout limit" hint="A job that has timed out this many times raises an incident">
        <input {...numberInput('maxTimeouts', policy?.maxTimeouts)} />
      </Field>
    </Dialog>
  );
}
