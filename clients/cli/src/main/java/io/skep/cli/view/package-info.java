/// Commands for the console's saved views and dashboards.
@NullMarked
package io.skep.cli.view;

import org.jspecify.annotations.NullMarked;
