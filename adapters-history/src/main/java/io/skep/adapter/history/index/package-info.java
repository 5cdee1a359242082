/// What events say about the things that can be searched for.
package io.skep.adapter.history.index;
