package io.skep.bootstrap.architecture.violation.domain.engine.admin.envelope;

public record NumberedCommand(long number) implements Envelope {}
