/// Analyzes the backup store: which clusters it holds, which times can be restored, and how.
@NullMarked
package io.skep.gateway.backup;

import org.jspecify.annotations.NullMarked;
