/// Decides whether a Camunda 7 application can move to Skep with the Spring Boot starter.
@NullMarked
package io.skep.converter.application;

import org.jspecify.annotations.NullMarked;
