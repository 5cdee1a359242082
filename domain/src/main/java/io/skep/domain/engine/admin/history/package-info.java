/// Commands that change the history of ended instances.
@NullMarked
package io.skep.domain.engine.admin.history;

import org.jspecify.annotations.NullMarked;
