/// Camunda 7's `ManagementService`: its jobs, derived from Skep's jobs, timers and incidents.
@NullMarked
package io.skep.camunda7.management;

import org.jspecify.annotations.NullMarked;
