package io.skep.spring.transaction;

import java.time.Instant;

/// A committed command that the outbox has stopped sending. Also published as a Spring event.
///
/// @param isInDoubt whether the command may have run: its idempotency key expired without a
///   response
/// @param reason up to 1,000 characters
public record RejectedCommand(
    String id, Command command, boolean isInDoubt, String reason, Instant at) {}
