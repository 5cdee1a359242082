package io.skep.spring.transaction;

import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.Nullable;

/// What the [Outbox] has done with a command.
///
/// @param id a UUID that identifies the command. If a start was stored, this is also the ID of the
///   new instance. If a start was sent at once, it is the instance's key instead
/// @param response null if the command was stored, and will be sent after the commit
public record Receipt(String id, @Nullable JsonNode response) {}
