package io.skep.bootstrap.architecture.violation.analysis.check;

import io.skep.bootstrap.architecture.violation.analysis.CallsChecks;
import io.skep.bootstrap.architecture.violation.port.out.Port;

public record AsksAPort(Port port, CallsChecks caller) {}
