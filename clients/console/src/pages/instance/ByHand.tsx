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
    <p>The process goes on as if a worker had done it.</p>
    {job.isLeased && <p>This overrides the job’s lease. A worker that still has the job cannot finish it.</p>}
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
        {correlationKey ? `It reaches whoever waits for the key “${correlationKey}”.` : 'It reaches one who waits.'}
        {businessId && ` Only instances with the business id “${businessId}” take it.`}
      </p>
      <VariablesField />
    </Dialog>
  );
}
