import type { JobTypeWorkers } from '../../api/types';
import { USER_TASK_JOB } from '../instance/reasons';

/** Such jobs wait in the inbox, and need no worker. */
export const isForPeople = (type: JobTypeWorkers) => type.jobType === USER_TASK_JOB;

/** Whether its jobs wait for a worker that does not come. */
export const isUnserved = (type: JobTypeWorkers) => type.backlog > 0 && !type.isAskedFor && !isForPeople(type);
