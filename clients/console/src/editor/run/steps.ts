// The steps of a run, and their words.
import type { DraftStep, DraftWait } from '../../api/types';
import { span } from '../../ui/format';

/** A step that the user has taken. */
export interface Taken {
  step: DraftStep;
  label: string;
}

/** The text of a step's button. */
export function verbOf({ action, errorCode, activityId }: DraftStep) {
  const verbs: Record<DraftStep['action'], string> = {
    COMPLETE: 'Complete',
    FAIL: 'Fail',
    THROW: `Throw ${errorCode}`,
    PUBLISH: 'Publish',
    BROADCAST: 'Broadcast',
    FIRE: 'Fire',
    SET: 'Set variables',
    RETRY: 'Retry',
    ACTIVATE: `Activate ${activityId}`,
    CHOOSE: `Activate ${activityId}`,
    FINISH: 'Complete',
  };
  return verbs[action];
}

export const takesVariables = ({ action }: DraftStep) => !['FAIL', 'FIRE', 'RETRY'].includes(action);

/** @param subject the name of its element; empty for the instance */
export function taken(step: DraftStep, subject: string, variables?: Record<string, unknown>): Taken {
  const label = [verbOf(step), subject].filter(Boolean).join(': ');
  return { step: variables && Object.keys(variables).length ? { ...step, variables } : step, label };
}

/** What kind of thing waits. `time` is that of the run's clock. */
export function describe({ kind, detail, steps }: DraftWait, time: string) {
  const key = steps[0]?.correlationKey;
  const words: Record<DraftWait['kind'], string> = {
    INCIDENT: 'Incident',
    USER_TASK: 'User task',
    JOB: `Job ${detail}`,
    AD_HOC_SUB_PROCESS: 'Ad-hoc sub-process',
    MESSAGE: `Message ${detail}${key ? ` for ${key}` : ''}`,
    SIGNAL: `Signal ${detail}`,
    TIMER: `Timer, due in ${span(Date.parse(detail ?? '') - Date.parse(time))}`,
  };
  return words[kind];
}
