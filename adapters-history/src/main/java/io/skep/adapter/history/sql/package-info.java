/// Searches as SQL, for any database that has a [io.skep.adapter.history.sql.Dialect].
package io.skep.adapter.history.sql;
