/// The PostgreSQL archive for process instances that are no longer kept in local files.
@NullMarked
package io.skep.adapter.history.postgres;

import org.jspecify.annotations.NullMarked;
