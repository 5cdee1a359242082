package io.skep.bootstrap.architecture.violation.gateway;

import io.skep.bootstrap.architecture.violation.port.in.InnocentPort;

public final class OpenUseCase implements InnocentPort {}
