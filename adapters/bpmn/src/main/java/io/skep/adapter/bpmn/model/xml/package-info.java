/// Parses XML within limits, and validates it against BPMN's schema.
package io.skep.adapter.bpmn.model.xml;
