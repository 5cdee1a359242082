package io.skep.bootstrap.architecture.violation.domain.engine.process.job;

import io.skep.bootstrap.architecture.violation.domain.engine.operation.KnowsBackups;

record KnowsBatches(KnowsBackups known) {}
