// Takes one instance or many to another version. Elements with the same id are proposed, the rest is asked for.
import './migration.css';
import { useState } from 'preact/hooks';
import { explain, get, post, searchAll } from '../api/client';
import type { ElementStatisticsList, MigrationPlan, ProcessDefinition } from '../api/types';
import { useLive } from '../app/live';
import { nameIn } from '../diagram/model';
import { useModel } from '../diagram/models';
import { LazyDifference } from '../difference/LazyDifference';
import { marked, markOf, useRollouts } from '../rollout/statuses';
import { Button } from '../ui/Button';
import { Dialog } from '../ui/Dialog';
import { Empty, Loading } from '../ui/Empty';
import { Field } from '../ui/Field';
import { DryRun } from './DryRun';
import { Mapping } from './Mapping';
import { planOf, targetsOf } from './plan';

export type { MigrationPlan };

export interface MigrationDialogProps {
  /** The version that the instances have now. */
  definitionKey: string;
  /** One instance, which the dialogue migrates. */
  instanceKey?: string;
  /** Or many, as a batch selects them. The dialogue then only gives the plan to `onPlan`. */
  filter?: object;
  onPlan?: (plan: MigrationPlan) => unknown;
  /** The target that is selected at first. */
  proposedKey?: string;
  /** Whether a plan for many instances needs a dry run before it is given to `onPlan`. */
  needsDryRun?: boolean;
  onClose?: () => void;
}

const titleOf = (one: ProcessDefinition) => `${one.name || one.processDefinitionId}, version ${one.version}`;

/** The source, and where it can go: other versions of it first, the newest first. */
async function readVersions(key: string, signal: AbortSignal) {
  const source = await get<ProcessDefinition>(`process-definitions/${key}`, signal);
  const filter = { tenantId: source.tenantId };
  const all = await searchAll<ProcessDefinition>('process-definitions', { filter, signal }, 10_000);
  const group = ({ processDefinitionId: id }: ProcessDefinition) => (id === source.processDefinitionId ? '' : id);
  const others = all
    .filter((one) => one.processDefinitionKey !== key && (one.state ?? 'ACTIVE') === 'ACTIVE')
    .sort((a, b) => group(a).localeCompare(group(b)) || b.version - a.version);
  return { source, others };
}

async function readCounts({ definitionKey, instanceKey, filter }: MigrationDialogProps, signal: AbortSignal) {
  const { items } = await post<ElementStatisticsList>(
    `process-definitions/${definitionKey}/statistics/element-instances`,
    { filter: instanceKey ? { processInstanceKey: instanceKey } : filter, excludeMultiInstanceBodies: true },
    signal,
  );
  return new Map(items.map((one) => [one.elementId, one]));
}

export function MigrationDialog(props: MigrationDialogProps) {
  const { definitionKey, instanceKey, filter, onPlan, proposedKey = '', needsDryRun, onClose } = props;
  const calm = { concerns: () => false, quiet: true };
  const versions = useLive((signal) => readVersions(definitionKey, signal), [definitionKey], calm);
  const counts = useLive((signal) => readCounts(props, signal), [definitionKey], calm).data;
  const [targetKey, setTargetKey] = useState(proposedKey);
  const [chosen, setChosen] = useState<ReadonlyMap<string, string>>(new Map());
  const [recreated, setRecreated] = useState<string[]>([]);
  const [triedPlan, setTriedPlan] = useState('');
  const [isCompared, setCompared] = useState(false);

  const { source, others = [] } = versions.data ?? {};
  const rollouts = useRollouts();
  const isDefault = (one: ProcessDefinition) =>
    one.processDefinitionId === source?.processDefinitionId &&
    markOf(rollouts, one.processDefinitionKey)?.isWithheld === false;
  const target = others.find((one) => one.processDefinitionKey === targetKey) ?? others.find(isDefault) ?? others[0];
  const from = useModel(source?.processDefinitionKey, source?.processDefinitionId);
  const into = useModel(target?.processDefinitionKey, target?.processDefinitionId);
  const targets = from && into && targetsOf(from, into, chosen);
  const plan = target && targets && planOf(target.processDefinitionKey, targets, recreated);
  const nameOf = (id: string) => nameIn(into?.nodes.has(id) ? into : from, id);
  /** A dry run that is shown is repeated with the new plan. */
  function recreate(jobTypes: string[]) {
    setRecreated(jobTypes);
    if (target && targets && triedPlan === JSON.stringify(plan))
      setTriedPlan(JSON.stringify(planOf(target.processDefinitionKey, targets, jobTypes)));
  }
  const onRecreate = (jobTypes: string[]) => recreate([...new Set([...recreated, ...jobTypes])]);
  const isLonely = source && !target;

  return (
    <Dialog
      wide={!isLonely}
      title="Migrate to another version"
      confirm={isLonely ? undefined : instanceKey ? 'Migrate' : 'Continue'}
      disabled={!plan || (needsDryRun && triedPlan !== JSON.stringify(plan) && 'Start the dry run first.')}
      done={instanceKey && 'Instance migrated'}
      onConfirm={() => (instanceKey ? post(`process-instances/${instanceKey}/migration`, plan) : onPlan?.(plan!))}
      onClose={onClose}
    >
      {!source && (versions.error ? <p class="problem user-text">{explain(versions.error)}</p> : <Loading />)}
      {isLonely && (
        <Empty title="There is no other version or process to migrate to">Deploy the target version first.</Empty>
      )}
      {target && (
        <Field label="Target version" class="migration-target">
          <select
            value={target.processDefinitionKey}
            onChange={({ currentTarget }) => {
              setTargetKey(currentTarget.value);
              setChosen(new Map());
              setRecreated([]);
            }}
          >
            {others.map((one) => (
              <option key={one.processDefinitionKey} value={one.processDefinitionKey}>
                {marked(titleOf(one), rollouts, one.processDefinitionKey)}
              </option>
            ))}
          </select>
        </Field>
      )}
      {source && target && source.rules !== target.rules && (
        <p class="quiet">
          The target has the rules of release {target.rules} instead of {source.rules}, so the same expressions and
          mappings can give other results.
        </p>
      )}
      {source && target && from && into && targets && (
        <Mapping
          from={from}
          into={into}
          titles={[titleOf(source), titleOf(target)]}
          counts={counts ?? new Map()}
          targets={targets}
          onChoose={(sourceId, targetId) => {
            setTargetKey(target.processDefinitionKey);
            setChosen(new Map(chosen).set(sourceId, targetId));
          }}
        />
      )}
      {source && target && from && into && (
        <details open={isCompared} onToggle={({ currentTarget }) => setCompared(currentTarget.open)}>
          <summary>Changes between the versions</summary>
          {isCompared && (
            <LazyDifference
              kind="bpmn"
              before={from.xml}
              after={into.xml}
              titles={[titleOf(source), titleOf(target)]}
              processIds={[from.processId, into.processId]}
            />
          )}
        </details>
      )}
      {recreated.length > 0 && (
        <p class="user-text">
          Open jobs of the type {recreated.map((type) => `“${type}”`).join(', ')} will be recreated as the target
          defines them. <Button onClick={() => recreate([])}>Keep the jobs</Button>
        </p>
      )}
      {plan && instanceKey && (
        <DryRun
          path={`process-instances/${instanceKey}/migration`}
          body={plan}
          nameOf={nameOf}
          onRecreate={onRecreate}
        />
      )}
      {plan && !instanceKey && (
        <div>
          <Button
            title="Simulates the migration of each instance without changing it"
            onClick={() => setTriedPlan(JSON.stringify(plan))}
          >
            Dry run
          </Button>
        </div>
      )}
      {plan && triedPlan === JSON.stringify(plan) && (
        <DryRun
          path="process-instances/migration"
          body={{ filter: { ...filter, processDefinitionKey: definitionKey }, migrationPlan: plan }}
          nameOf={nameOf}
          onRecreate={onRecreate}
        />
      )}
    </Dialog>
  );
}
