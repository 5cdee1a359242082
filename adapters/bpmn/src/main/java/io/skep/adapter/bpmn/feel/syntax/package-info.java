/// Parses FEEL within limits of size, depth and time.
package io.skep.adapter.bpmn.feel.syntax;
