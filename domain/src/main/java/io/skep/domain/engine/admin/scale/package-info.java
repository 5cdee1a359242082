/// Adding partitions to a running cluster, and removing them.
@NullMarked
package io.skep.domain.engine.admin.scale;

import org.jspecify.annotations.NullMarked;
