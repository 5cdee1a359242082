/// The codes by which programs distinguish errors.
@NullMarked
package io.skep.domain.problem;

import org.jspecify.annotations.NullMarked;
