/// A deployed process as the engine runs it: elements, flows, and what each kind of element answers
/// for itself.
package io.skep.domain.engine.process.element.model;
