/// Commands for deployed processes, decisions and other resources.
@NullMarked
package io.skep.cli.definition;

import org.jspecify.annotations.NullMarked;
