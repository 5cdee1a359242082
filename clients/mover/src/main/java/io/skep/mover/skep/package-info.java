/// Another Skep as a source.
@NullMarked
package io.skep.mover.skep;

import org.jspecify.annotations.NullMarked;
