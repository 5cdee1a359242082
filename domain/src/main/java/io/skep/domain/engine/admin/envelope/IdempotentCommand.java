package io.skep.domain.engine.admin.envelope;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.idempotency.KeyedRequest;

/// A command with an idempotency key: its partition runs it once, and answers a repeat with the
/// first response.
public record IdempotentCommand(Command command, KeyedRequest request) implements Envelope {}
