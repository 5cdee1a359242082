/// What a migration does to steps, listeners and containers that are under way.
@NullMarked
package io.skep.domain.engine.process.element.migration;

import org.jspecify.annotations.NullMarked;
