/// BPMN compensation: the completed activities that can be undone, and running their handlers.
@NullMarked
package io.skep.domain.engine.process.compensation;

import org.jspecify.annotations.NullMarked;
