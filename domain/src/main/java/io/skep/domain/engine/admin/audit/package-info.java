/// The audit log: what a command does in the log's terms, and the events that say who did it.
@NullMarked
package io.skep.domain.engine.admin.audit;

import org.jspecify.annotations.NullMarked;
