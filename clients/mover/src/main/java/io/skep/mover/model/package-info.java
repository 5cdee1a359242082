/// What readers of instances need to know of a BPMN file.
@NullMarked
package io.skep.mover.model;

import org.jspecify.annotations.NullMarked;
