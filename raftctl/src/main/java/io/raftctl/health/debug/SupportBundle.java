package io.raftctl.health.debug;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

/**
 * The content of a support bundle, which is an archive of diagnostic files about a cluster.
 *
 * @param files maps each file's path to its text. The paths must be short and in ASCII.
 * @param nodes the nodes that answered
 * @param missing one line for each part that could not be collected, with the cause
 */
record SupportBundle(Map<String, String> files, List<String> nodes, List<String> missing) {
    private static final String ROOT = "raftd-bundle/";
    private static final int BLOCK = 512;

    // The offsets of the fields in a POSIX ustar header. The name is at offset 0.
    private static final int MODE = 100;
    private static final int OWNER = 108;
    private static final int GROUP = 116;
    private static final int SIZE = 124;
    private static final int TIME = 136;
    private static final int CHECKSUM = 148;
    private static final int TYPE = 156;
    private static final int MAGIC = 257;
    private static final int VERSION = 263;

    /** Returns the files as a tar.gz archive. */
    byte[] archive() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream tar = new GZIPOutputStream(bytes)) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                byte[] content = file.getValue().getBytes(UTF_8);
                tar.write(header(ROOT + file.getKey(), content.length));
                tar.write(content);
                tar.write(new byte[Math.floorMod(-content.length, BLOCK)]);
            }
            tar.write(new byte[2 * BLOCK]);
        }
        return bytes.toByteArray();
    }

    private static byte[] header(String name, int size) {
        if (name.length() >= MODE) {
            throw new IllegalArgumentException("name too long for a tar header: " + name);
        }
        byte[] header = new byte[BLOCK];
        put(header, 0, name);
        put(header, MODE, "0000600");
        put(header, OWNER, "0000000");
        put(header, GROUP, "0000000");
        put(header, SIZE, "%011o".formatted(size));
        put(header, TIME, "%011o".formatted(Instant.now().getEpochSecond()));
        put(header, CHECKSUM, " ".repeat(TYPE - CHECKSUM));
        put(header, TYPE, "0");
        put(header, MAGIC, "ustar");
        put(header, VERSION, "00");
        int sum = 0;
        for (byte b : header) {
            sum += Byte.toUnsignedInt(b);
        }
        put(header, CHECKSUM, "%06o\0".formatted(sum));
        return header;
    }

    private static void put(byte[] header, int offset, String text) {
        ByteBuffer.wrap(header).put(offset, text.getBytes(UTF_8));
    }
}
