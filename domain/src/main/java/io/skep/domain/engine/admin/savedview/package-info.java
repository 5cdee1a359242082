/// The console's saved views and dashboards, which partition 1 stores.
@NullMarked
package io.skep.domain.engine.admin.savedview;

import org.jspecify.annotations.NullMarked;
