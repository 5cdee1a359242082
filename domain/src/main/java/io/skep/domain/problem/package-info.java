/// The codes by which programs tell errors apart.
@NullMarked
package io.skep.domain.problem;

import org.jspecify.annotations.NullMarked;
