// What the pages say of a decision that was made.
import type { DecisionInstance } from '../../api/types';
import { to } from '../../app/address';

export const nameOf = (one: DecisionInstance) => one.decisionDefinitionName?.trim() || one.decisionDefinitionId;
export const linkTo = (one: DecisionInstance) => to(['decision', one.decisionEvaluationInstanceKey]);

/** The key of the process instance that has asked, if one has. */
export const instanceOf = ({ processInstanceKey: key }: DecisionInstance) => (key && key !== '-1' ? key : null);
