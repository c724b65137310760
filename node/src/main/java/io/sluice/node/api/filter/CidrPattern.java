package io.sluice.node.api.filter;

import io.netty.util.NetUtil;
import java.math.BigInteger;
import java.util.function.Predicate;

/** A range of IP addresses. Like AWS it compares addresses as numbers, whatever their family. */
record CidrPattern(BigInteger network, int hostBits) implements Predicate<String> {
    private static final int IPV4_BITS = 32;
    private static final int ADDRESS_CHARS_MAX = 64;

    static CidrPattern parse(String text) {
        String[] parts = text.split("/", -1);
        if (parts.length != 2) {
            throw InvalidFilterException.of("Malformed CIDR, one '/' required");
        }
        if (!parts[1].matches("[0-9]{1,9}")) {
            throw InvalidFilterException.of("Malformed CIDR, mask bits must be an integer");
        }
        byte[] address = NetUtil.createByteArrayFromIpAddressString(parts[0]);
        if (address == null) {
            throw InvalidFilterException.of("Nonstandard IP address: " + parts[0]);
        }
        int bits = address.length * Byte.SIZE;
        int hostBits = bits - Integer.parseInt(parts[1]);
        if (hostBits <= 0) {
            throw InvalidFilterException.of((bits == IPV4_BITS ? "IPv4" : "IPv6") + " mask bits must be < " + bits);
        }
        return new CidrPattern(new BigInteger(1, address).shiftRight(hostBits), hostBits);
    }

    @Override
    public boolean test(String text) {
        byte[] address = text.length() > ADDRESS_CHARS_MAX ? null : NetUtil.createByteArrayFromIpAddressString(text);
        return address != null
                && new BigInteger(1, address).shiftRight(hostBits).equals(network);
    }
}
