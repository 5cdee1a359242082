/// Activates jobs and reports their results.
@NullMarked
package io.skep.camunda7.jobs;

import org.jspecify.annotations.NullMarked;
