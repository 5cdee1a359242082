package io.skep.adapter.connector.job;

import io.skep.adapter.connector.core.Redaction;

/// What a connector is given for one job.
///
/// @param input with its secrets filled in
/// @param redaction is to be told of further credentials
public record Work(long jobKey, String tenantId, Input input, Redaction redaction, Room room) {}
