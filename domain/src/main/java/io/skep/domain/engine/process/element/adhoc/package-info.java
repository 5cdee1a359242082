/// Ad-hoc sub-processes: the element, its activities, and the worker that may choose them.
@NullMarked
package io.skep.domain.engine.process.element.adhoc;

import org.jspecify.annotations.NullMarked;
