/// Routing of correlation keys and business IDs to the partitions that own their slots.
@NullMarked
package io.skep.domain.engine.process.slot;

import org.jspecify.annotations.NullMarked;
