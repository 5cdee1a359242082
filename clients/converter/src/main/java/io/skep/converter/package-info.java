/// Models of Camunda 7 and Operaton, turned into models that Skep runs.
@NullMarked
package io.skep.converter;

import org.jspecify.annotations.NullMarked;
