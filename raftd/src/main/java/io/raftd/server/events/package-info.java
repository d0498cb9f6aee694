/**
 * Records a node's events, such as elections and disk problems, in two places: the event journal on
 * disk, and the diagnostic log. The incidents of the last ten minutes also go into the node's
 * status, and the other members get copies of most events.
 */
@NullMarked
package io.raftd.server.events;

import org.jspecify.annotations.NullMarked;
