// The limit and the pause of one job type.
import { call } from '../../api/client';
import type { JobLimit, JobTypeSetting } from '../../api/types';
import { useCommand } from '../../app/command';
import { useConflictCheck } from '../../app/conflict';
import { SUSPEND_INSTANCE } from '../../app/needs';
import { lacks } from '../../app/user';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { DURATION_HINT, durationText, parseDuration } from '../../ui/duration';
import { OfTenant } from '../../ui/Exact';
import { Field } from '../../ui/Field';
import { counted } from '../../ui/format';
import { numberInput, parseNumber } from '../../ui/number';
import { Section } from '../../ui/Page';
import { Held } from './Served';
import { describeLimit, pathOf, type NamedType, readSetting } from './settings';

export function TypeLimit({ type, setting }: { type: NamedType; setting: JobTypeSetting | undefined }) {
  const { run, busy } = useCommand();
  const lack = lacks(SUSPEND_INSTANCE, '*');
  const limit = setting?.limit;
  const resume = () => run('Jobs resumed', () => call('DELETE', pathOf(type, 'pause')));
  const remove = () => run('Limit removed', () => call('DELETE', pathOf(type, 'limit')));
  return (
    <Section
      title={
        <>
          Limit and pause
          <OfTenant id={type.tenantId} />
        </>
      }
      card
    >
      {setting && (limit || setting.isPaused) ? (
        <p class="user-text">
          <Held setting={setting} /> {limit && `Limited to ${describeLimit(limit)}. `}
          {setting.active !== null && `${counted(setting.active, 'job is', 'jobs are')} active. `}
          {counted(setting.waiting, 'job is waiting', 'jobs are waiting')}.
        </p>
      ) : (
        <p class="quiet">No limit is set. Workers receive as many jobs as they request.</p>
      )}
      <div class="actions">
        <Button disabled={lack} onClick={() => show(<EditLimit type={type} limit={limit} />)}>
          {limit ? 'Change limit' : 'Set limit'}
        </Button>
        {setting?.isPaused ? (
          <Button busy={busy} disabled={lack} onClick={resume}>
            Resume jobs
          </Button>
        ) : (
          <Button disabled={lack} onClick={() => show(<PauseType type={type} />)}>
            Pause jobs
          </Button>
        )}
        {limit && (
          <Button kind="plain" busy={busy} disabled={lack} onClick={remove}>
            Remove limit
          </Button>
        )}
      </div>
    </Section>
  );
}

const PauseType = ({ type }: { type: NamedType }) => (
  <Dialog
    title={`Pause “${type.jobType}”`}
    confirm="Pause"
    done="Job type paused"
    onConfirm={() => call('PUT', pathOf(type, 'pause'))}
  >
    <p>Workers receive no more jobs of this type but can complete active jobs. New jobs wait until you resume.</p>
  </Dialog>
);

const COUNTS = {
  maxActive: 'Maximum active jobs',
  rate: 'Maximum jobs per period',
  maxActivePerKey: 'Active jobs per key',
  ratePerKey: 'Jobs per key and period',
};

function EditLimit({ type, limit }: { type: NamedType; limit?: JobLimit | null }) {
  const read = async () => (await readSetting(type))?.limit;
  const checkUnchanged = useConflictCheck('The limit', limit, read, (one) => (one ? describeLimit(one) : 'not set'));
  async function save(form: HTMLFormElement) {
    const typed = Object.fromEntries(new FormData(form)) as Record<string, string>;
    const counts = Object.fromEntries(
      Object.entries(COUNTS).map(([name, label]) => [name, parseNumber(label, typed[name], 1, 1_000_000) ?? undefined]),
    );
    const body = { ...counts, period: parseDuration('Period', typed.period || '1s'), key: typed.key?.trim() };
    await checkUnchanged();
    return call('PUT', pathOf(type, 'limit'), { body });
  }
  const jobs = (name: keyof typeof COUNTS) => (
    <Field label={COUNTS[name]}>
      <input {...numberInput(name, limit?.[name])} />
    </Field>
  );
  return (
    <Dialog title={`Limit of “${type.jobType}”`} confirm="Save" done="Limit saved" onConfirm={save}>
      <p>Limits apply across the whole cluster. Enter at least one. An empty field means no limit.</p>
      {jobs('maxActive')}
      {jobs('rate')}
      <Field label="Period" hint={DURATION_HINT}>
        <input name="period" defaultValue={durationText(limit?.period ?? 1000)} autocomplete="off" />
      </Field>
      <Field label="Key" hint="A variable, such as order.customerId. Jobs are activated round-robin across its values.">
        <input name="key" defaultValue={limit?.key ?? ''} autocomplete="off" />
      </Field>
      {jobs('maxActivePerKey')}
      {jobs('ratePerKey')}
    </Dialog>
  );
}
