import type { Message } from '../../api/types';
import { span } from '../../ui/format';

export const describeTimeToLive = ({ timeToLive }: Pick<Message, 'timeToLive'>) =>
  timeToLive ? span(timeToLive) : '0 (not buffered)';
