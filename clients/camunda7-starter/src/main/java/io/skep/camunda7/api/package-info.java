/// Access to the Java API of Camunda 7, Operaton or CIB seven, whichever the application uses.
@NullMarked
package io.skep.camunda7.api;

import org.jspecify.annotations.NullMarked;
