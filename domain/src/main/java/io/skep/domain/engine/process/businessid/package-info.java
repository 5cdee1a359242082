/// Business ids: their assignment to running instances, and their uniqueness over all partitions.
@NullMarked
package io.skep.domain.engine.process.businessid;

import org.jspecify.annotations.NullMarked;
