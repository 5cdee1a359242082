/// The functions that Skep adds to the FEEL library's, or replaces.
package io.skep.adapter.bpmn.feel.function;
