/// JUEL, the expression language of Camunda 7: its parser, and its translation into FEEL.
@NullMarked
package io.skep.converter.juel;

import org.jspecify.annotations.NullMarked;
