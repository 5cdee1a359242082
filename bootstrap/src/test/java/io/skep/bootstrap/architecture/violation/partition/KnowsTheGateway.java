package io.skep.bootstrap.architecture.violation.partition;

import io.skep.bootstrap.architecture.violation.gateway.OpenUseCase;

record KnowsTheGateway(OpenUseCase useCase) {}
