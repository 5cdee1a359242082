package io.skep.bootstrap.architecture.violation.domain.engine.admin.envelope;

public interface Envelope {}
