// What an operator does in place of a worker or another system, for a test or in need.
import { post } from '../../api/client';
import type { Job, MessageSubscription } from '../../api/types';
import { Dialog } from '../../ui/Dialog';
import { VariablesField, variablesIn } from '../../variables/VariablesField';

export const CompleteJob = ({ job }: { job: Job }) => (
  <Dialog
    title={`Complete the job “${job.type}”`}
    confirm="Complete"
    done="Job completed"
    onConfirm={(form) =>
      post(`jobs/${job.jobKey}/completion`, {
        variables: variablesIn(form),
        ...(job.isLeased && { jobLeaseToken: '*' }),
      })
    }
  >
    <p>The process continues as if a worker had completed the job.</p>
    {job.isLeased && (
      <p>This overrides the job’s lease. A worker that still holds the job can no longer complete it.</p>
    )}
    <VariablesField />
  </Dialog>
);

export function SendMessage({ subscription }: { subscription: MessageSubscription }) {
  const { messageName: name, correlationKey, businessId, tenantId } = subscription;
  const message = {
    name,
    correlationKey: correlationKey ?? '',
    timeToLive: 0,
    tenantId,
    ...(businessId ? { businessId } : {}),
  };
  return (
    <Dialog
      title={`Send the message “${name}”`}
      confirm="Send"
      done="Message sent"
      onConfirm={(form) => post('messages/publication', { ...message, variables: variablesIn(form) })}
    >
      <p>
        {correlationKey
          ? `The message is correlated to a subscription with the correlation key “${correlationKey}”.`
          : 'The message is correlated to a waiting subscription.'}
        {businessId && ` Only instances with the business ID “${businessId}” can receive it.`}
      </p>
      <VariablesField />
    </Dialog>
  );
}
