package io.raftd.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** Encodes ASN.1 values in DER, the binary format of certificates and keys (ITU-T X.690). */
final class Der {
    static final int BOOLEAN = 1;
    static final int INTEGER = 2;
    static final int BIT_STRING = 3;
    static final int OCTET_STRING = 4;

    /**
     * The base of the tags for fields that hold raw bytes. Add the field's number to get its tag.
     */
    static final int IMPLICIT = 0x80;

    /**
     * The base of the tags for fields that hold encoded values. Add the field's number to get its
     * tag.
     */
    static final int EXPLICIT = 0xa0;

    private static final int OBJECT_ID = 6;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int SEQUENCE = 0x30;

    private Der() {}

    /** Returns the tag, the length and the concatenated parts. */
    static byte[] value(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        int lengthBytes = Integer.BYTES - Integer.numberOfLeadingZeros(length | 1) / 8;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length >= 0x80) {
            out.write(0x80 | lengthBytes);
        }
        for (int i = lengthBytes - 1; i >= 0; i--) {
            out.write(length >> 8 * i);
        }
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    static byte[] sequence(byte[]... elements) {
        return value(SEQUENCE, elements);
    }

    static byte[] sequence(List<byte[]> elements) {
        return sequence(elements.toArray(byte[][]::new));
    }

    static byte[] integer(long number) {
        return value(INTEGER, BigInteger.valueOf(number).toByteArray());
    }

    /** Encodes an object identifier whose content is given in hexadecimal. */
    static byte[] objectId(String hex) {
        return value(OBJECT_ID, HexFormat.of().parseHex(hex));
    }

    /** Encodes a time. RFC 5280 requires a two-digit year until 2049. */
    static byte[] time(Instant time) {
        String digits = time.truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-T:]", "");
        return digits.compareTo("2050") < 0
                ? value(UTC_TIME, digits.substring(2).getBytes(US_ASCII))
                : value(GENERALIZED_TIME, digits.getBytes(US_ASCII));
    }

    /** Returns the first element of a sequence. The element must be shorter than 128 bytes. */
    static byte[] firstElement(byte[] sequence) {
        int start = 2 + (sequence[1] < 0 ? sequence[1] & 0x7f : 0);
        return Arrays.copyOfRange(sequence, start, start + 2 + sequence[start + 1]);
    }
}
