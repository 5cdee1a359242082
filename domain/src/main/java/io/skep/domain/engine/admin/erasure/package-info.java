/// Erasures: the point of a log before which no file may stay.
@NullMarked
package io.skep.domain.engine.admin.erasure;

import org.jspecify.annotations.NullMarked;
