/// Business ids: their assignment to running instances, and their uniqueness over all partitions.
@NullMarked
package io.skep.domain.engine.businessid;

import org.jspecify.annotations.NullMarked;
