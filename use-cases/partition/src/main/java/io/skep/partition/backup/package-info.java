/// Saves a partition to backups, ships its log to the backup store, and rehearses restores.
@NullMarked
package io.skep.partition.backup;

import org.jspecify.annotations.NullMarked;
