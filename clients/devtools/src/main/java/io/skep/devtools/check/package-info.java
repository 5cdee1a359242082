/// `skep check`: reads files, and writes the report of [io.skep.analysis.check.ModelCheck] as text,
/// JSON or SARIF.
@NullMarked
package io.skep.devtools.check;

import org.jspecify.annotations.NullMarked;
