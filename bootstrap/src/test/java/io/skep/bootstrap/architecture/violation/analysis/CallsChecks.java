package io.skep.bootstrap.architecture.violation.analysis;

import io.skep.bootstrap.architecture.violation.analysis.check.AsksAPort;

public record CallsChecks(AsksAPort check) {}
