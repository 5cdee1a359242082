/// Warnings about deployed models.
@NullMarked
package io.skep.analysis.warning;

import org.jspecify.annotations.NullMarked;
