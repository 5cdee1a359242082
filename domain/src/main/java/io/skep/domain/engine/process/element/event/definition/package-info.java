/// Event definitions: what an event catches or throws.
package io.skep.domain.engine.process.element.event.definition;
