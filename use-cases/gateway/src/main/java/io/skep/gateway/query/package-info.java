/// Reads the history of all partitions for a caller: searches, tenant scope, permissions and change
/// events.
@NullMarked
package io.skep.gateway.query;

import org.jspecify.annotations.NullMarked;
