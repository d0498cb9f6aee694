package io.raftd.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/**
 * Encodes and splits ASN.1 values in DER, the binary format of certificates and keys (ITU-T X.690).
 */
final class Der {
    static final int BOOLEAN = 1;
    static final int INTEGER = 2;
    static final int BIT_STRING = 3;
    static final int OCTET_STRING = 4;
    static final int NULL = 5;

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

    static int tag(byte[] value) {
        return value[0] & 0xff;
    }

    /** Returns a value without its tag and length. */
    static byte[] content(byte[] value) {
        return Arrays.copyOfRange(value, contentStart(value, 0), end(value, 0));
    }

    /** Returns the values within a sequence, each with its tag and length. */
    static List<byte[]> elements(byte[] sequence) {
        List<byte[]> elements = new ArrayList<>();
        for (int at = contentStart(sequence, 0); at < sequence.length; at = end(sequence, at)) {
            elements.add(Arrays.copyOfRange(sequence, at, end(sequence, at)));
        }
        return elements;
    }

    private static int contentStart(byte[] der, int value) {
        return value + 2 + (der[value + 1] < 0 ? der[value + 1] & 0x7f : 0);
    }

    private static int end(byte[] der, int value) {
        int start = contentStart(der, value);
        int length = der[value + 1] >= 0
                ? der[value + 1]
                : new BigInteger(1, der, value + 2, start - value - 2).intValueExact();
        return Objects.checkFromIndexSize(start, length, der.length) + length;
    }
}
