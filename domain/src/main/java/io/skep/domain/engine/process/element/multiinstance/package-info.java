/// Multi-instance activities: the element, its iterations and its output collection.
@NullMarked
package io.skep.domain.engine.process.element.multiinstance;

import org.jspecify.annotations.NullMarked;
