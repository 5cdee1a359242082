/// Converts BPMN files, one class for each kind of setting.
@NullMarked
package io.skep.converter.bpmn;

import org.jspecify.annotations.NullMarked;
