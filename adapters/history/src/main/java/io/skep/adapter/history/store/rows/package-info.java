/// The SQLite rows in which releases up to 0.5 stored items. They are read and converted, and
/// written only into copies for those releases.
@NullMarked
package io.skep.adapter.history.store.rows;

import org.jspecify.annotations.NullMarked;
