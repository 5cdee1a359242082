/// What happened, to be searched.
package io.skep.adapter.history;
