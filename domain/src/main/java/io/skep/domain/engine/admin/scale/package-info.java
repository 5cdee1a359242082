/// Adding partitions to a running cluster.
@NullMarked
package io.skep.domain.engine.admin.scale;

import org.jspecify.annotations.NullMarked;
