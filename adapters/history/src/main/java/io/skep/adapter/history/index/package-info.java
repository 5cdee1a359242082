/// Turns events into changes of the searchable rows.
@NullMarked
package io.skep.adapter.history.index;

import org.jspecify.annotations.NullMarked;
