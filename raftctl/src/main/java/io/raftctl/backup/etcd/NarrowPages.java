package io.raftctl.backup.etcd;

import com.google.protobuf.ByteString;

import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.TxnResult;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.function.Function;

/**
 * Reads pages from ranges that are little wider than a page. Whatever a request's limit, etcd
 * visits each key of its range. So asking for all remaining keys each time takes quadratic time.
 *
 * <p>Keys count as numbers here. A range is twice as wide as the last full page, and widens ever
 * faster while it does not fill one.
 */
final class NarrowPages {
    private static final int FIRST_WIDENING_BITS = 4;

    private final Function<KeySpan, TxnResult.OpResult> etcd;

    /** How many bytes of a key make up its number. With none, every range is too wide. */
    private int digits;

    private BigInteger width = BigInteger.ONE;
    private int wideningBits = FIRST_WIDENING_BITS;

    NarrowPages(Function<KeySpan, TxnResult.OpResult> etcd) {
        this.etcd = etcd;
    }

    /** Returns the first keys of a range. The page is empty only if the range is. */
    TxnResult.OpResult read(KeySpan rest) {
        while (true) {
            KeySpan asked = narrow(rest);
            TxnResult.OpResult page = etcd.apply(asked);
            if (page.getMore()) {
                fitTo(
                        page.getItems(0).getKey(),
                        page.getItems(page.getItemsCount() - 1).getKey());
            }
            if (page.getMore() || asked.equals(rest)) {
                return page;
            }
            width = width.shiftLeft(wideningBits);
            wideningBits *= 2;
            if (page.getItemsCount() > 0) {
                return page.toBuilder().setMore(true).build();
            }
        }
    }

    private void fitTo(ByteString first, ByteString last) {
        digits = Math.max(first.size(), last.size());
        width = number(last).subtract(number(first)).add(BigInteger.ONE).shiftLeft(1);
        wideningBits = FIRST_WIDENING_BITS;
    }

    private KeySpan narrow(KeySpan rest) {
        BigInteger sum = number(rest.getKey()).add(width);
        if (sum.bitLength() > digits * Byte.SIZE) {
            return rest;
        }
        // The bit above the digits keeps their leading zeros.
        ByteString end =
                ByteString.copyFrom(sum.setBit(digits * Byte.SIZE).toByteArray(), 1, digits);
        return Txns.range(rest).contains(end.toByteArray())
                ? rest.toBuilder().setEnd(end).build()
                : rest;
    }

    private BigInteger number(ByteString key) {
        return new BigInteger(1, Arrays.copyOf(key.toByteArray(), digits));
    }
}
