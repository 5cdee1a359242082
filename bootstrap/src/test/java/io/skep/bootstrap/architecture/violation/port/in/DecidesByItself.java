package io.skep.bootstrap.architecture.violation.port.in;

final class DecidesByItself {}
