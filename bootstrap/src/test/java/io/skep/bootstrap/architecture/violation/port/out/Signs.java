package io.skep.bootstrap.architecture.violation.port.out;

import java.security.MessageDigest;

record Signs(MessageDigest digest) {}
