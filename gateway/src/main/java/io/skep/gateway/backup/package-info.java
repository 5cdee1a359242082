/// Reads the shipped logs in the backup store: which times can be restored, and from which entries.
@NullMarked
package io.skep.gateway.backup;

import org.jspecify.annotations.NullMarked;
