package io.sluice.node.edge.item;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.node.edge.call.ApiFailure;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeded expressions: the supported ones mean what they say, and all others are refused by name. */
final class ExpressionParserTest {
    private static final Map<String, ItemCondition> TERMS = new TreeMap<>(Map.of(
            "#a=:v",
            new ItemCondition("a b", true, "N1"),
            "b = :v",
            new ItemCondition("b", true, "N1"),
            "attribute_exists( #a )",
            ItemCondition.exists("a b", true),
            "attribute_not_exists(b)",
            ItemCondition.exists("b", false)));
    private static final List<String> FOREIGN =
            List.of(" OR ", " NOT ", "<", ".", "[0]", "(", ")", "+", " :v ", " AND ", "\0", "é");

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void conjunctionsAreReadAndOneMoreTokenIsRefused(long seed) {
        Random random = new Random(seed);
        for (int round = 0; round < 1_000; round++) {
            List<ItemCondition> expected = new ArrayList<>();
            String text = conjunction(random, expected);
            String broken = new StringBuilder(text)
                    .insert(random.nextInt(text.length() + 1), FOREIGN.get(random.nextInt(FOREIGN.size())))
                    .toString();

            assertThat(parser(text).conditions()).as(text).isEqualTo(expected);
            assertThatThrownBy(parser(broken)::conditions, "%s", broken).isInstanceOf(ApiFailure.class);
        }
    }

    @Test
    void updatesHaveThreeClauses() {
        Updates updates = parser("remove x, y SET #a = :v ADD n :v").updates();
        assertThat(updates.assigned().attributes()).isEqualTo(Map.of("x", "", "y", "", "a b", "N1"));
        assertThat(updates.added().attributes()).isEqualTo(Map.of("n", "N1"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET",
                "SET a",
                "SET a = b",
                "SET a = :v + :v",
                "SET a = :v,",
                "SET a = :w",
                "SET #b = :v",
                "DELETE a :v",
                "SET a = :v REMOVE a"
            })
    void otherUpdatesAreRefused(String text) {
        assertThatThrownBy(parser(text)::updates).isInstanceOf(ApiFailure.class);
    }

    @Test
    void theLengthIsLimitedAndTheDepthIsNot() {
        String longest = "(".repeat(2_046) + "a=:v" + ")".repeat(2_046);
        assertThat(parser(longest).conditions()).hasSize(1);
        assertThatThrownBy(() -> parser(longest + " ")).hasMessageContaining("at most 4096");
    }

    private static String conjunction(Random random, List<ItemCondition> expected) {
        int choice = random.nextInt(TERMS.size() + 2);
        if (choice < TERMS.size()) {
            var term = List.copyOf(TERMS.entrySet()).get(choice);
            expected.add(term.getValue());
            return term.getKey();
        }
        String first = conjunction(random, expected);
        return choice == TERMS.size() ? "(" + first + ")" : first + " and " + conjunction(random, expected);
    }

    private static ExpressionParser parser(String text) {
        return new ExpressionParser(text, Map.of("#a", "a b"), new Item(new TreeMap<>(Map.of(":v", "N1"))));
    }
}
