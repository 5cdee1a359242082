/// Stores each large value once within its root instance, and former values as differences.
@NullMarked
package io.skep.adapter.history.store.value;

import org.jspecify.annotations.NullMarked;
