export interface Message {
  messageKey: string;
  name: string;
  correlationKey: string;
  messageId: string | null;
  businessId: string | null;
  state: 'KEPT' | 'CORRELATED' | 'EXPIRED';
  timeToLive: number;
  publishDate: string | null;
  deadline: string;
  endDate: string | null;
  processDefinitionIds: string[];
  tenantId: string;
}

/** An event that waits for a message, or has had one. A start event has no instance and no correlation key. */
export interface Receiver {
  messageName: string;
  correlationKey?: string | null;
  processDefinitionId: string;
  elementId: string;
  processInstanceKey?: string | null;
  tenantId: string;
}

export interface Diagnosis {
  message: Message;
  correlations: (Receiver & { correlationTime: string })[];
  nearest: (Receiver & { differences: { kind: string; text: string }[] }) | null;
}
