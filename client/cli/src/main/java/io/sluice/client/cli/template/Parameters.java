package io.sluice.client.cli.template;

import com.google.common.base.Splitter;
import com.google.common.primitives.Doubles;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The parameters of a template and the values that it imports. One needs a value only if Sluice reads it. */
final class Parameters {
    private final Value declared;
    private final Map<String, String> given;
    private final Set<String> imported = new HashSet<>();

    Parameters(Value declared, Map<String, String> given) {
        this.declared = declared;
        this.given = given;
    }

    boolean has(String name) {
        return declared.has(name);
    }

    Value value(Value place, String name) {
        Value parameter = declared.member(name);
        String type = parameter.member("Type").textOr("String");
        // The default of such a parameter is a name in AWS's parameter store, and not its value.
        boolean stored = type.startsWith("AWS::SSM::Parameter::Value");
        Value byDefault = parameter.member("Default");
        place.require(
                given.containsKey(name) || (!stored && byDefault.isGiven()),
                "the parameter " + name + " has no value; give --parameter " + name + "=VALUE");
        String text = given.containsKey(name)
                ? given.get(name)
                : byDefault.elements().stream().map(Parameters::text).collect(Collectors.joining(","));
        return type.contains("List")
                ? place.replacedBy(Splitter.on(',').trimResults().splitToList(text))
                : place.replacedBy(text);
    }

    Value imported(Value place, String name) {
        String text = given.get(name);
        if (text == null) {
            throw place.wrong("the import " + name + " has no value; give --parameter " + name + "=VALUE");
        }
        imported.add(name);
        return place.replacedBy(text);
    }

    /** To be called last, when all imports are known. A misspelt name would leave a default in force. */
    void checkGiven() {
        given.forEach((name, text) -> {
            declared.require(
                    has(name) || imported.contains(name),
                    "there is no parameter " + name + ", and nothing that Sluice takes imports it");
            check(declared.member(name), text);
        });
    }

    private static void check(Value parameter, String given) {
        String type = parameter.member("Type").textOr("String");
        List<String> allowed = parameter.member("AllowedValues").elements().stream()
                .map(Parameters::text)
                .toList();
        for (String text :
                type.contains("List") ? Splitter.on(',').trimResults().splitToList(given) : List.of(given)) {
            parameter.require(
                    allowed.isEmpty() || allowed.contains(text), "must be one of " + String.join(", ", allowed));
            if (type.matches("Number|List<Number>")) {
                double number = number(parameter, text);
                Value min = parameter.member("MinValue");
                Value max = parameter.member("MaxValue");
                parameter.require(
                        !min.isGiven() || number >= number(min, min.text()), "must be at least " + min.textOr(""));
                parameter.require(
                        !max.isGiven() || number <= number(max, max.text()), "must be at most " + max.textOr(""));
            }
        }
    }

    private static double number(Value place, String text) {
        Double number = Doubles.tryParse(text);
        if (number == null) {
            throw place.wrong("must be a number");
        }
        return number;
    }

    /** A boolean of YAML reaches CloudFormation as true or false. */
    private static String text(Value value) {
        return value.isGiven() && Json.of(value).isBoolean() ? Json.of(value).asText() : value.textOr("");
    }
}
