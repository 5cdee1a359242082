/// Access to the Java API of Camunda 7 or Operaton, whichever the application uses.
@NullMarked
package io.skep.camunda7.api;

import org.jspecify.annotations.NullMarked;
