/// How a cluster setting is declared and stored. `admin.setting` lists and distributes them.
@NullMarked
package io.skep.domain.engine.kernel.setting;

import org.jspecify.annotations.NullMarked;
