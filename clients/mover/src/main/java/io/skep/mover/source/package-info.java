/// What a source of running instances implements, and the values that it hands over.
@NullMarked
package io.skep.mover.source;

import org.jspecify.annotations.NullMarked;
