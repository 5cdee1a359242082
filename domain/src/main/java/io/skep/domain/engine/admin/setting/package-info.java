/// Cluster settings: values that are declared once and kept by every partition.
@NullMarked
package io.skep.domain.engine.admin.setting;

import org.jspecify.annotations.NullMarked;
