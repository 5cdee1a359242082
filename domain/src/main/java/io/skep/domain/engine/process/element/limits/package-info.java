/// Limits that stop one process instance with an incident: too many steps, too much growth, a fault
/// in a step.
@NullMarked
package io.skep.domain.engine.process.element.limits;

import org.jspecify.annotations.NullMarked;
