/// Feeds a replica's history, recovers it and answers searches from it.
@NullMarked
package io.skep.partition.history;

import org.jspecify.annotations.NullMarked;
