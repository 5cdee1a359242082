/// Warnings about deployed models and drafts.
@NullMarked
package io.skep.analysis.warning;

import org.jspecify.annotations.NullMarked;
