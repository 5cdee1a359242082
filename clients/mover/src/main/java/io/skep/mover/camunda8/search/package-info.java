/// Reads running instances by the searches of Camunda 8's REST API.
@NullMarked
package io.skep.mover.camunda8.search;

import org.jspecify.annotations.NullMarked;
