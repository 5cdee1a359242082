import type { Message } from '../../api/types';
import { State, type StateKind } from '../../ui/State';

const KINDS: Record<Message['state'], StateKind> = { KEPT: 'running', CORRELATED: 'ended', EXPIRED: 'stopped' };

export const MessageState = ({ message }: { message: Message }) => (
  <State state={message.state} kind={KINDS[message.state]} />
);
