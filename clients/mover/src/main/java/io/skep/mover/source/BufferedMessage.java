package io.skep.mover.source;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/// A message that the source keeps for its time to live.
///
/// @param id its key at the source
/// @param messageId by which its sender has made it unique; empty for none
/// @param businessId empty for none
/// @param deadlineMs when it expires, in milliseconds since 1970
/// @param correlatedProcessIds the processes that have had it, and do not get it again
public record BufferedMessage(
    String id,
    String tenantId,
    String name,
    String correlationKey,
    String messageId,
    String businessId,
    ObjectNode variables,
    long deadlineMs,
    List<String> correlatedProcessIds) {}
