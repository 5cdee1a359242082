/// Operators' calls on the REST port: backups and exporting, under `/v2` and `/cluster/v2`.
@NullMarked
package io.skep.adapter.rest.admin;

import org.jspecify.annotations.NullMarked;
