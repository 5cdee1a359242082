/// The `HistoryService`, on the searches of Skep.
@NullMarked
package io.skep.camunda7.history;

import org.jspecify.annotations.NullMarked;
