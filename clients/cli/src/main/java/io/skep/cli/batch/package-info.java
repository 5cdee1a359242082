/// Applies an action to one instance or to a filtered selection, and follows batch operations.
@NullMarked
package io.skep.cli.batch;

import org.jspecify.annotations.NullMarked;
