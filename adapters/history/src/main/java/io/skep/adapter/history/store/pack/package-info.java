/// Blocks: ended instances, packed column by column and compressed. See ADR 72.
@NullMarked
package io.skep.adapter.history.store.pack;

import org.jspecify.annotations.NullMarked;
