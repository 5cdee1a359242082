package io.skep.domain.engine.process.businessid;

import io.skep.domain.engine.process.message.MessageContent;
import java.util.List;

/// A message that is about to start instances with its business ID. This record travels with the
/// claim and its answer, so the message's partition stores nothing meanwhile.
///
/// @param processIds the BPMN process IDs of the processes that it would start, one or more
/// @param request the request of a sender that waits for the result; 0 if there is none
/// @param isFromBuffer whether it has waited for an instance with its correlation key to end
public record MessageStart(
    long messageKey,
    MessageContent content,
    List<String> processIds,
    long request,
    boolean isFromBuffer) {

  /// The ID that the message needs to start the given process.
  public UniqueId idIn(String bpmnProcessId) {
    return new UniqueId(content.tenantId(), bpmnProcessId, content.businessId());
  }
}
