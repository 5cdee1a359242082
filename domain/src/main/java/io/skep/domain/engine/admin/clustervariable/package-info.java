/// Variables that the expressions of all processes can read.
@NullMarked
package io.skep.domain.engine.admin.clustervariable;

import org.jspecify.annotations.NullMarked;
