package io.sluice.node.worker.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.InetAddresses;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AddressGuardTest {
    private final AddressGuard guard = new AddressGuard(List.of());

    /** Only asks the guard; nothing connects. */
    @ParameterizedTest
    @CsvSource({
        "203.0.113.9, true",
        "2001:db8::1, true",
        "10.1.2.3, false",
        "172.31.0.1, false",
        "100.64.0.1, false",
        "169.254.1.1, false",
        "168.63.129.16, false",
        "0.0.0.0, false",
        "239.0.0.1, false",
        "::1, false",
        "fd00::1, false",
        "fe80::1, false",
        "64:ff9b::a00:1, false",
        "2002:a00:1::, false"
    })
    void onlyPublicAddressesAreOpen(String address, boolean open) {
        assertThat(guard.allows(new InetSocketAddress(InetAddresses.forString(address), 80)))
                .isEqualTo(open);
    }

    /** Only asks the guard; nothing connects. */
    @ParameterizedTest
    @CsvSource({
        "0.0.0.0/0, 10.1.2.3, true",
        "0.0.0.0/0, 169.254.1.1, false",
        "::/0, fe80::1, false",
        "169.254.1.0/24, 169.254.1.1, true"
    })
    void aWideRangeDoesNotOpenLinkLocalAddresses(String range, String address, boolean open) {
        assertThat(new AddressGuard(List.of(range)).allows(new InetSocketAddress(InetAddresses.forString(address), 80)))
                .isEqualTo(open);
    }
}
