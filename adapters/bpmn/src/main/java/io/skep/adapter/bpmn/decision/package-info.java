/// Reading DMN models and evaluating their decisions.
@NullMarked
package io.skep.adapter.bpmn.decision;

import org.jspecify.annotations.NullMarked;
