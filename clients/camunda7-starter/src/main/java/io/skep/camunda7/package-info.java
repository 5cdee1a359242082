/// The Spring Boot auto-configuration that replaces an embedded Camunda 7 or Operaton engine.
@NullMarked
package io.skep.camunda7;

import org.jspecify.annotations.NullMarked;
