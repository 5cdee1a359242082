/// The positions up to which exporters have handled records.
@NullMarked
package io.skep.domain.engine.admin.export;

import org.jspecify.annotations.NullMarked;
