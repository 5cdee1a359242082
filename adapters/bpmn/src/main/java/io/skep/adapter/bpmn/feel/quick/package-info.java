/// Evaluates the most frequent expressions on JSON text, without the FEEL library.
package io.skep.adapter.bpmn.feel.quick;
