package io.sluice.node.api.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.sluice.node.api.message.UserAttribute;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FilterPolicyTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'a':['x','y']}                                     | {'a':'y'}              | {'a':'Y'}
            {'a':[100]}                                         | {'a':1.0e2}            | {'a':'100'}
            {'a':['100']}                                       | {'a':'100'}            | {'a':100}
            {'a':[true]}                                        | {'a':true}             | {'a':'true'}
            {'a':[null]}                                        | {'a':null}             | {}
            {'a':['x'],'b':['y']}                               | {'a':'x','b':'y'}      | {'a':'x'}
            {'a':['x']}                                         | {'a':[1,['x']]}        | [{'a':'x'}]
            {'a':[{'prefix':'ab'}]}                             | {'a':'abc'}            | {'a':'Abc'}
            {'a':[{'suffix':{'equals-ignore-case':'.PNG'}}]}    | {'a':'x.png'}          | {'a':'png'}
            {'a':[{'equals-ignore-case':'ab'}]}                 | {'a':'aB'}             | {'a':'abc'}
            {'a':[{'exactly':'ab'}]}                            | {'a':'ab'}             | {'a':'aB'}
            {'a':[{'wildcard':'a\\\\**'}]}                      | {'a':'a*b'}            | {'a':'ab'}
            {'a':[{'cidr':'10.0.0.0/24'}]}                      | {'a':'10.0.0.255'}     | {'a':'10.0.1.0'}
            {'a':[{'cidr':'2001:db8::/32'}]}                    | {'a':'2001:db8::1'}    | {'a':'host'}
            {'a':[{'anything-but':'x'}]}                        | {'a':['x','y']}        | {'b':'y'}
            {'a':[{'anything-but':[1,2]}]}                      | {'a':3}                | {'a':[2.0,1]}
            {'a':[{'anything-but':{'suffix':['x','y']}}]}       | {'a':'xz'}             | {'a':'zy'}
            {'a':[{'numeric':['>',0,'<=',5]}]}                  | {'a':5}                | {'a':0}
            {'a':[{'numeric':['<',0]}]}                         | {'a':-0.1}             | {'a':'-1'}
            {'a':[{'exists':true}]}                             | {'a':''}               | {'a':[null,{},[]]}
            {'a':{'b':[{'exists':false}]}}                      | {}                     | {'a':{'b':0}}
            {'a':[{'exists':false}]}                            | {'a':[]}               | not json
            {'a.b':{'c':[1]}}                                   | {'a':{'b.c':1}}        | {'a':{'c':1}}
            {'a':{'b':[1],'c':[2]}}                             | {'a':[{'b':1,'c':2}]}  | {'a':[{'b':1},{'c':2}]}
            {'a':{'b':[1],'c':[2]}}                             | {'a.b':1,'a':{'c':2}}  | {'a.b':1}
            {'a':[1],'$or':[{'b':[1]},{'c':{'d':[1]}}]}         | {'a':1,'c':{'d':1}}    | {'b':1}
            """)
    void matchesBodies(String policy, String matching, String other) {
        FilterPolicy filter = parse(policy);
        assertThat(Field.ofBody(json(matching)).filter(filter::matches)).isPresent();
        assertThat(Field.ofBody(json(other)).filter(filter::matches)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'a':[100]}              | Number       | 1.0e2   | true
            {'a':[100]}              | String       | 100     | false
            {'a':['x']}              | String.Array | [1,'x'] | true
            {'a':['x']}              | String       | ['x']   | false
            {'a':[{'exists':true}]}  | Binary       | x       | false
            {'b':[{'exists':false}]} | String       | x       | true
            """)
    void matchesAttributes(String policy, String type, String value, boolean expected) {
        UserAttribute attribute =
                new UserAttribute("a", type, ByteString.copyFromUtf8(json(value)), type.equals("Binary"));
        assertThat(Field.ofAttributes(List.of(attribute)).map(parse(policy)::matches))
                .contains(expected);
        assertThat(Field.ofAttributes(List.of())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'a':                                                | failed to parse JSON
            []                                                   | Filter is not an object
            {'a':'x'}                                            | must be an object or an array
            {'a': []}                                            | line: 1, column: 8]
            {'a':[{'prefix':'x','suffix':'y'}]}                  | Only one key allowed
            {'a':[{'anything-but':{'exists':true}}]}             | Unsupported anything-but pattern: exists
            {'a':[{'numeric':['>',2,'<',1]}]}                    | Bottom must be less than top
            {'a':[{'numeric':['<',2,'>',1]}]}                    | Too many elements
            {'a':[{'cidr':'10.0.0.0/32'}]}                       | IPv4 mask bits must be < 32
            {'a':[{'wildcard':'*a*b*c*'}]}                       | exceeds maximum allowed wildcards
            {'a':[{'anything-but':{'wildcard':['*a*b*','*b*c*','*c*d*','*d*e*']}}]} | Wildcard complexity too high
            {'$or':[{'a':[1]}]}                                  | at least 2 Objects
            {'$or':[{'a':[1]},{'prefix':[1]}]}                   | reserved name
            {'a':[1],'b':[1],'c':[1],'d':[1],'$or':[{'e':[1]},{'f':[1]}]} | more than 5 keys
            """)
    void namesTheMistake(String policy, String reason) {
        assertThatThrownBy(() -> parse(policy))
                .isInstanceOf(InvalidFilterException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void countsCombinationsByDepth() {
        assertThat(parse("{'a':{'b':[" + "1,".repeat(74) + "1]}}").isNested()).isTrue();
        assertThatThrownBy(() -> parse("{'a':{'b':[" + "1,".repeat(75) + "1]}}"))
                .hasMessageContaining("too complex");
        assertThatThrownBy(() -> parse("{'" + "a.".repeat(20_000) + "':[1]}")).hasMessageContaining("too complex");
    }

    @Test
    void wildcardsAgreeWithRegularExpressions() {
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            String pattern = Stream.generate(() -> letters(random, 3))
                    .limit(1 + random.nextInt(4))
                    .collect(Collectors.joining("*"));
            String text = letters(random, 7);
            assertThat(WildcardPattern.parse(pattern).test(text))
                    .as("%s on %s", pattern, text)
                    .isEqualTo(text.matches(pattern.replace("*", ".*")));
        }
    }

    @Test
    void anyJsonIsAPolicyOrIsRefusedWithAReason() {
        Random random = new Random(2);
        int accepted = 0;
        for (int i = 0; i < 30_000; i++) {
            String policy = "{'a':" + (i % 2 == 0 ? "[" + value(random, 3) + "]" : value(random, 4)) + "}";
            Field body = Field.ofBody(json("{'a':" + value(random, 3) + "}")).orElseThrow();
            try {
                boolean matches = parse(policy).matches(body);
                accepted++;
                assertThat(parse("{'$or':[{'z':[1]}," + policy + "]}").matches(body))
                        .as(policy)
                        .isEqualTo(matches);
            } catch (InvalidFilterException refused) {
                assertThat(refused).as(policy).hasMessageStartingWith("FilterPolicy: ");
            }
        }
        assertThat(accepted).isBetween(1_000, 29_000);
    }

    private static String value(Random random, int depth) {
        List<String> scalars = List.of("1", "2.5", "1e999", "true", "null", "''", "'>'", "'<='", "'x*'", "'::/1'");
        List<String> keys = List.of(
                "a",
                "a.a",
                "$or",
                "prefix",
                "cidr",
                "numeric",
                "exists",
                "anything-but",
                "wildcard",
                "equals-ignore-case");
        Stream<String> children =
                Stream.generate(() -> value(random, depth - 1)).limit(random.nextInt(3));
        return switch (depth == 0 ? 0 : random.nextInt(3)) {
            case 0 -> scalars.get(random.nextInt(scalars.size()));
            case 1 -> children.collect(Collectors.joining(",", "[", "]"));
            default ->
                children.map(child -> "'" + keys.get(random.nextInt(keys.size())) + "':" + child)
                        .collect(Collectors.joining(",", "{", "}"));
        };
    }

    private static String letters(Random random, int bound) {
        return random.ints(random.nextInt(bound), 'a', 'c')
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }

    private static FilterPolicy parse(String policy) {
        return FilterPolicy.parse(json(policy));
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
