/// The command that marks the point of a backup in the log of a partition.
@NullMarked
package io.skep.domain.engine.admin.backup;

import org.jspecify.annotations.NullMarked;
