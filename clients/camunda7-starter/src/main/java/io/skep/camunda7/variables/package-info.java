/// Conversion between Java values and Skep's JSON variables.
@NullMarked
package io.skep.camunda7.variables;

import org.jspecify.annotations.NullMarked;
