/// Deletion of all data of a partition.
@NullMarked
package io.skep.domain.engine.admin.purge;

import org.jspecify.annotations.NullMarked;
