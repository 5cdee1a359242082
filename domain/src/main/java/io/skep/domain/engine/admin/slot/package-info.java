/// Moves slots, with all their state, when partitions are added or removed.
@NullMarked
package io.skep.domain.engine.admin.slot;

import org.jspecify.annotations.NullMarked;
