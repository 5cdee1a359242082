/// Finds the calls in an application's source code that the Spring Boot starter does not support.
@NullMarked
package io.skep.converter.source;

import org.jspecify.annotations.NullMarked;
