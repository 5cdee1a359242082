/// Evaluates `juel(...)`, the form of converted Camunda 7 expressions.
@NullMarked
package io.skep.adapter.bpmn.feel.juel;

import org.jspecify.annotations.NullMarked;
