/**
 * Tests that this version can open data directories written by earlier releases.
 * {@code src/test/resources/released} holds the directories, their expected contents and the script
 * that creates them. {@link io.raftd.released.StoredNode} loads one of these directories.
 */
@NullMarked
package io.raftd.released;

import org.jspecify.annotations.NullMarked;
