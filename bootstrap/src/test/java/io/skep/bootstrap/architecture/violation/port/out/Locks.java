package io.skep.bootstrap.architecture.violation.port.out;

import java.util.concurrent.locks.Lock;

record Locks(Lock lock) {}
