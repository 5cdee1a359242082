/// Process instances that are no longer kept in local files, in PostgreSQL.
package io.skep.adapter.history.postgres;
