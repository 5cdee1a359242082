package io.skep.bootstrap.architecture.violation.adapter.http;

import io.skep.bootstrap.architecture.violation.gateway.OpenUseCase;

record CallsAUseCase(OpenUseCase useCase) {}
