/// Finds and removes the items that have expired, or that users have deleted.
@NullMarked
package io.skep.adapter.history.retention;

import org.jspecify.annotations.NullMarked;
