package io.sluice.node.machine.item.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.model.item.ExpressionWrite;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemAction;
import io.sluice.node.model.item.ItemCondition;
import io.sluice.node.model.item.ItemExpressions;
import io.sluice.node.model.item.ItemWrite;
import io.sluice.node.model.item.ValueType;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The meaning of DynamoDB's expressions, by examples and against seeded formulas. */
final class ExpressionsTest {
    private static final Item ITEM =
            item("{'n': 20, 's': 'aabaac', 'set': ['SS', 'a', 'b'], 'l': [1, 2, 3], 'm': {'k': [{'x': 1}]}}");
    private static final Item VALUES =
            item("{':1': 1, ':3': 3, ':100': 100, ':a': 'a', ':aac': 'aac', ':N': 'N', ':l': [9],"
                    + " ':ab': ['SS', 'a', 'b'], ':bc': ['SS', 'b', 'c']}");
    private static final List<String> WORDS =
            List.of(("( ) [ ] 0 . , + - = <> < AND OR NOT IN BETWEEN SET ADD DELETE REMOVE size( contains("
                            + " list_append( if_not_exists( n l m #n :1 :l :ab é \0")
                    .split(" "));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "n < :100",
                "n > :3",
                "#n >= n",
                "n <= n",
                "n <> :a",
                "absent <> :1",
                "n BETWEEN :3 AND :100 AND s > :a",
                "l[2] IN (:1, :3)",
                "m.k[0].x = :1",
                "size(l) = :3",
                "size(m) = :1",
                "attribute_type(n, :N)",
                "begins_with(s, :a)",
                "contains(s, :aac)",
                "contains(set, :a)",
                "contains(l, :3)",
                "set = :ab",
                "attribute_not_exists(set[0])",
                "attribute_exists(m.k)",
                "NOT n < :a",
                "NOT absent < :1",
                "NOT absent = absent",
                "NOT size(n) = :1",
                "NOT contains(s, :N)",
                "NOT not = :1"
            })
    void theseConditionsHoldAndTheirNegationsDoNot(String text) {
        assertThat(condition(text).holds(ITEM)).isTrue();
        assertThat(condition("NOT (" + text + ")").holds(ITEM)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "n",
                "n = ",
                "(n = :1",
                "n = :1)",
                "n < :l",
                "n = :x",
                "#x = :1",
                "n BETWEEN :3 AND :1",
                "contains(s)",
                "attribute_exists(:1)",
                "attribute_type(n, :a)",
                "what(n)",
                "l[n] = :1"
            })
    void malformedConditionsAreRefused(String text) {
        assertThatThrownBy(() -> condition(text)).isInstanceOf(ExpressionException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            SET n = n - :3, s = n                 | n, s   | {'n': 17, 's': 20}
            SET c = if_not_exists(c, :100) + :1   | c      | {'c': 101}
            SET l = list_append(:l, l)            | l      | {'l': [9, 1, 2, 3]}
            REMOVE l[0], l[1], l[3] SET l[7] = :a | l      | {'l': [3, 'a']}
            SET m.k[0].y = :a REMOVE m.k[0].x     | m      | {'m': {'k': [{'y': 'a'}]}}
            ADD set :bc, c :1                     | set, c | {'set': ['SS', 'a', 'b', 'c'], 'c': 1}
            DELETE set :bc                        | set    | {'set': ['SS', 'a']}
            DELETE set :ab, absent :ab            | set    | {}
            remove n | l[2], l[0], m.k[0].x, m.no, n | {'l': [1, 3], 'm': {'k': [{'x': 1}]}}
            """)
    void updatesAndProjections(String update, String projection, String expected) {
        assertThat(new ProjectionExpression(projection, given("", ""))
                        .apply(update(update).apply(ITEM)))
                .isEqualTo(item(expected));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET",
                "SET a",
                "SET a = :1,",
                "SET a = :w",
                "SET #b = :1",
                "SET a = absent",
                "SET a = s + :1",
                "SET a = :1 REMOVE a",
                "SET m.k = :1 REMOVE m",
                "REMOVE m.k, m[0]",
                "SET absent.x = :1",
                "SET set[0] = :a",
                "ADD s :a",
                "ADD n :ab",
                "DELETE a :1",
                "SET l = list_append(l, n)"
            })
    void updatesThatAreMalformedOrDoNotFitAreRefused(String text) {
        assertThatThrownBy(() -> update(text).apply(ITEM)).isInstanceOf(ExpressionException.class);
    }

    @Test
    void anItemCannotGrowBeyondItsSizeOrDepth() {
        for (String growth : List.of("SET l = list_append(l, l)", "SET m.k = m")) {
            assertThatThrownBy(() -> Stream.iterate(ITEM, update(growth)::apply)
                            .skip(20)
                            .findFirst()
                            .orElseThrow())
                    .hasMessageFindingMatch("maximum allowed size|16 levels");
        }
    }

    @Test
    void bracketsNestWithoutLimitAndOperatorsDoNot() {
        assertThat(condition("(".repeat(2_046) + "n>:1" + ")".repeat(2_046)).holds(ITEM))
                .isTrue();
        assertThat(condition("NOT(".repeat(300) + "n>:1" + ")".repeat(300)).holds(ITEM))
                .isTrue();
        assertThatThrownBy(() -> condition("NOT ".repeat(301) + "n>:1")).hasMessageContaining("at most 300");
    }

    @Test
    void whatTheFourthFormatCanExpressBecomesItsWrite() {
        List<ItemCondition> conditions = condition("(#n=:1 and (attribute_not_exists(b)))")
                .asEqualities()
                .orElseThrow();
        ExpressionWrite write = new ExpressionWrite("t", ItemAction.UPDATE, Item.NONE, given("", ""));
        ItemWrite plain = update("remove x, y SET #n = :1 ADD c :3")
                .asPlainWrite(write, conditions)
                .orElseThrow();

        assertThat(conditions).containsExactly(new ItemCondition("n", true, "N1"), ItemCondition.exists("b", false));
        assertThat(plain.assigned().attributes()).isEqualTo(Map.of("x", "", "y", "", "n", "N1"));
        assertThat(plain.added().attributes()).isEqualTo(Map.of("c", "N3"));
        assertThat(condition("n = :1 OR n = :3").asEqualities()).isEmpty();
        assertThat(update("SET m.k = :1").asPlainWrite(write, conditions)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void formulasFollowThePrecedenceOfNotAndOr(long seed) {
        Random random = new Random(seed);
        for (int round = 0; round < 500; round++) {
            StringBuilder text = new StringBuilder();
            boolean expected = disjunction(random, text, 2);
            assertThat(condition(text.toString()).holds(ITEM)).as("%s", text).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anyWordsGiveAResultOrANamedError(long seed) {
        Random random = new Random(seed);
        for (int round = 0; round < 3_000; round++) {
            String text = random.ints(1 + random.nextInt(5), 0, WORDS.size())
                    .mapToObj(WORDS::get)
                    .collect(Collectors.joining(" "));
            assertThat(new Throwable[] {
                        catchThrowable(() -> condition("l " + text).holds(ITEM)),
                        catchThrowable(() -> update("SET l = " + text).apply(ITEM))
                    })
                    .as(text)
                    .allMatch(thrown -> thrown == null || thrown instanceof ExpressionException);
        }
    }

    private static boolean disjunction(Random random, StringBuilder text, int depth) {
        boolean any = false;
        boolean all = factor(random, text, depth);
        for (int more = random.nextInt(4); more > 0; more--) {
            boolean or = random.nextBoolean();
            boolean next = factor(random, text.append(or ? " OR " : " and "), depth);
            any |= or && all;
            all = next && (or || all);
        }
        return any || all;
    }

    private static boolean factor(Random random, StringBuilder text, int depth) {
        int choice = random.nextInt(depth == 0 ? 3 : 4);
        if (choice == 2) {
            return !factor(random, text.append("NOT "), depth);
        }
        boolean holds = choice == 3 ? disjunction(random, text.append('('), depth - 1) : choice == 1;
        text.append(choice == 3 ? ")" : holds ? "n > :1" : "n = :1");
        return holds;
    }

    private static ConditionExpression condition(String text) {
        return new ConditionExpression(given(text, ""));
    }

    private static UpdateExpression update(String text) {
        return new UpdateExpression(given("", text));
    }

    private static ItemExpressions given(String condition, String update) {
        return new ItemExpressions(condition, update, new TreeMap<>(Map.of("#n", "n")), VALUES);
    }

    /** JSON with single quotes. A list that begins with SS is a set. */
    private static Item item(String json) {
        return AttributeCodec.encodeItem(value(JsonObjects.parseValue(json.replace('\'', '"'))));
    }

    private static AttributeValue value(JsonNode json) {
        if (json.isArray()) {
            boolean set = json.path(0).asText().equals("SS");
            return AttributeValue.collection(
                    set ? ValueType.SS : ValueType.L,
                    json.valueStream().skip(set ? 1 : 0).map(ExpressionsTest::value));
        }
        SortedMap<String, AttributeValue> members = new TreeMap<>();
        json.properties().forEach(member -> members.put(member.getKey(), value(member.getValue())));
        return json.isObject()
                ? AttributeValue.map(members)
                : AttributeValue.scalar(json.isNumber() ? ValueType.N : ValueType.S, json.asText());
    }
}
