/// Reads running instances from the records that Zeebe has exported.
@NullMarked
package io.skep.mover.camunda8.records;

import org.jspecify.annotations.NullMarked;
