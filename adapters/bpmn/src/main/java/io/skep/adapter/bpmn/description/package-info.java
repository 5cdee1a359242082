/// Describes a BPMN file in one streaming pass, without the model library or FEEL.
@NullMarked
package io.skep.adapter.bpmn.description;

import org.jspecify.annotations.NullMarked;
