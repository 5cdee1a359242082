/// Writes the audit log entries that no command writes: refused attempts and some successful calls.
@NullMarked
package io.skep.gateway.audit;

import org.jspecify.annotations.NullMarked;
