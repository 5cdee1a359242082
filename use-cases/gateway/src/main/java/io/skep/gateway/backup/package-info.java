/// Takes, schedules and checks backups, and plans a restore from what the store holds.
@NullMarked
package io.skep.gateway.backup;

import org.jspecify.annotations.NullMarked;
