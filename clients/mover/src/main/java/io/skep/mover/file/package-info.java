/// The file of `skep instance export`.
@NullMarked
package io.skep.mover.file;

import org.jspecify.annotations.NullMarked;
