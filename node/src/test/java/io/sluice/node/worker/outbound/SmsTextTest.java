package io.sluice.node.worker.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The alphabets and parts of an SMS. */
final class SmsTextTest {
    @Test
    void theGsmAlphabetHasItsOwnCodesAndEscapes() {
        assertThat(new SmsText("@$é_Azà€[^|").whole())
                .isEqualTo(HexFormat.of().parseHex("00020511417a7f1b651b3c1b141b40"));
    }

    @Test
    void oneSmsHas160SeptetsOr70OtherCharacters() {
        assertThat(List.of("$".repeat(160), "€".repeat(80), "я".repeat(70)))
                .allMatch(text -> new SmsText(text).fitsOneSms() && !new SmsText(text + "a").fitsOneSms());
    }

    @Test
    void partsAreNumberedAndSplitNoCharacter() {
        List<byte[]> parts = new SmsText("😀".repeat(40)).parts((byte) 7);

        assertThat(parts).extracting(part -> part.length).containsExactly(6 + 33 * 4, 6 + 7 * 4);
        assertThat(parts.get(1)).startsWith(5, 0, 3, 7, 2, 2, 0xd8);
        assertThat(new SmsText("€".repeat(81)).parts((byte) 7).get(0)).hasSize(6 + 152);
    }
}
