/// Camunda 7 and Operaton as a source of running instances, read by their REST API.
@NullMarked
package io.skep.mover.operaton;

import org.jspecify.annotations.NullMarked;
