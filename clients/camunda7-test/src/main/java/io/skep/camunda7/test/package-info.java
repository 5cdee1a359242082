/// Runs the Spring Boot tests of a Camunda 7 application on Skep, with a broker for each context.
@NullMarked
package io.skep.camunda7.test;

import org.jspecify.annotations.NullMarked;
