/// Searches as SQL, for any database that has a [io.skep.adapter.history.sql.Dialect].
@NullMarked
package io.skep.adapter.history.sql;

import org.jspecify.annotations.NullMarked;
