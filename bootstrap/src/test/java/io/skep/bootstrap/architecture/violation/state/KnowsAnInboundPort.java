package io.skep.bootstrap.architecture.violation.state;

import io.skep.bootstrap.architecture.violation.port.in.InnocentPort;

record KnowsAnInboundPort(InnocentPort port) {}
