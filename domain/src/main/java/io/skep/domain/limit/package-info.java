/// The limits on the content of a request, declared once for the APIs and the manual.
@NullMarked
package io.skep.domain.limit;

import org.jspecify.annotations.NullMarked;
