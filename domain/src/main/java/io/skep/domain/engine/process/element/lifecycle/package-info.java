/// The life cycle that all element instances share: activation, completion, termination, scopes and
/// listeners.
package io.skep.domain.engine.process.element.lifecycle;
