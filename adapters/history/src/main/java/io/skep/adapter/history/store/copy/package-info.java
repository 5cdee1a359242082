/// Copies a history to another broker, a backup or another partition.
@NullMarked
package io.skep.adapter.history.store.copy;

import org.jspecify.annotations.NullMarked;
