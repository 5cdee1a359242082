/// Reconciles partitions whose logs end at different moments after a forced recovery.
@NullMarked
package io.skep.domain.engine.admin.recovery;

import org.jspecify.annotations.NullMarked;
