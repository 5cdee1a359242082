/// The program with which the Helm chart restarts the brokers after an upgrade.
@NullMarked
package io.skep.bootstrap.kubernetes;

import org.jspecify.annotations.NullMarked;
