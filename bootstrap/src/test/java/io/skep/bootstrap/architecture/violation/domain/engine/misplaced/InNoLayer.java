package io.skep.bootstrap.architecture.violation.domain.engine.misplaced;

record InNoLayer() {}
