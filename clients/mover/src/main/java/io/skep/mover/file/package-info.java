/// The file of `skep export`.
@NullMarked
package io.skep.mover.file;

import org.jspecify.annotations.NullMarked;
