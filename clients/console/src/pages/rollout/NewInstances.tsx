import type { ComponentChildren } from 'preact';
import type { ReleaseRollout } from '../../api/types';
import { describeGuard } from '../../rollout/terms';
import { count, counted } from '../../ui/format';
import { Section } from '../../ui/Page';
import { Time } from '../../ui/Time';

interface NewInstancesProps {
  rollout: ReleaseRollout | null;
  /** Says which instances the rollout counts. Without it, the counts are left out. */
  countsLabel: string | undefined;
  warnings: string[];
  /** Say what gets the new instances. */
  children: ComponentChildren;
}

/** The rollout of a process or a release. */
export const NewInstances = ({ rollout, countsLabel, warnings, children }: NewInstancesProps) => (
  <Section title="New instances" card>
    {children}
    {rollout && (
      <dl class="facts">
        <div>
          <dt>Rollout started</dt>
          <dd>
            <Time iso={rollout.startDate} />
          </dd>
        </div>
        {countsLabel && (
          <div>
            <dt>{countsLabel}</dt>
            <dd>
              {counted(rollout.instances, 'instance')}, of which {count(rollout.withIncidents)} had an incident
            </dd>
          </div>
        )}
        <div>
          <dt>Guard</dt>
          <dd>{rollout.guard ? describeGuard(rollout.guard) : 'none'}</dd>
        </div>
      </dl>
    )}
    {warnings.map((warning) => (
      <p key={warning} class="problem offline user-text">
        {warning}
      </p>
    ))}
  </Section>
);
