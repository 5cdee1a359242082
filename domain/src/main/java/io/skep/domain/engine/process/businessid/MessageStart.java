package io.skep.domain.engine.process.businessid;

import io.skep.domain.engine.process.message.MessageContent;
import java.util.List;

/// A message that wants to start instances with its business id. It travels with the claim and its
/// answer, so the message's partition keeps nothing meanwhile.
///
/// @param processIds the BPMN process ids of what it would start, one or more
/// @param request of a sender who waits for the result; 0 if none does
/// @param isFromBuffer whether it has waited for an instance with its correlation key to end
public record MessageStart(
    long messageKey,
    MessageContent content,
    List<String> processIds,
    long request,
    boolean isFromBuffer) {

  /// The id that it needs to start a process.
  public UniqueId idIn(String bpmnProcessId) {
    return new UniqueId(content.tenantId(), bpmnProcessId, content.businessId());
  }
}
