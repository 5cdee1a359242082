import type { JobType } from '../../api/types/workers';
import { USER_TASK_JOB } from '../instance/reasons';

/** Such jobs wait in the inbox, and need no worker. */
export const isForPeople = (type: JobType) => type.jobType === USER_TASK_JOB;

/** Whether its jobs wait for a worker that does not come. */
export const isUnserved = (type: JobType) => type.backlog > 0 && !type.isAskedFor && !isForPeople(type);
