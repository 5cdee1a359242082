/// A deployed process as the engine runs it: elements, flows, and the behavior that each kind of
/// element defines.
package io.skep.domain.engine.process.element.model;
