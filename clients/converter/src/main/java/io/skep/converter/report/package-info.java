/// Collects the findings of one file.
@NullMarked
package io.skep.converter.report;

import org.jspecify.annotations.NullMarked;
