/// Runs the `@JobWorker` methods of Camunda's Spring Boot starter through the inbox.
@NullMarked
package io.skep.spring.worker;

import org.jspecify.annotations.NullMarked;
