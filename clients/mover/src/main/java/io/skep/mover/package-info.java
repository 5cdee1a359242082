/// Reads running instances of other engines and clusters, and brings them in.
@NullMarked
package io.skep.mover;

import org.jspecify.annotations.NullMarked;
