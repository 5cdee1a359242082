package io.skep.bootstrap.architecture.violation.domain.engine.admin;

public record Backup() {}
