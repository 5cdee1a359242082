/// The use case for the console's saved views and dashboards.
@NullMarked
package io.skep.gateway.savedview;

import org.jspecify.annotations.NullMarked;
