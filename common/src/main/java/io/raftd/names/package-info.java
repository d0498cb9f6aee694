/**
 * The words in which a node reports its role, state, alarms and events. Scripts rely on them, so
 * they never change. They travel as text, because a newer node may know more of them.
 */
@NullMarked
package io.raftd.names;

import org.jspecify.annotations.NullMarked;
