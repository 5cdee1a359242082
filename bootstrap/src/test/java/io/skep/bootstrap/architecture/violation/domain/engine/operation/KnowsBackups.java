package io.skep.bootstrap.architecture.violation.domain.engine.operation;

import io.skep.bootstrap.architecture.violation.domain.engine.admin.Backup;

public record KnowsBackups(Backup known) {}
