package io.sluice.codegen;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/** The fields of a class that protoc has generated, and which of them have no counterpart yet. */
final class MessageFields {
    private static final String NUMBER_SUFFIX = "_FIELD_NUMBER";

    private final Map<String, TypeMirror> getters = new HashMap<>();
    private final Set<String> unmatched = new TreeSet<>();

    /** {@code stem} follows "get" or "set" in the names of its methods. A repeated field's type is a list. */
    record Field(String stem, TypeMirror type, boolean repeated) {
        String get() {
            return "message.get" + stem + (repeated ? "List()" : "()");
        }

        String has() {
            return "message.has" + stem + "()";
        }

        String set(String value) {
            return "builder." + (repeated ? "addAll" : "set") + stem + "(" + value + ");";
        }
    }

    MessageFields(Element message) {
        ElementFilter.methodsIn(message.getEnclosedElements()).stream()
                .filter(method -> method.getParameters().isEmpty())
                .forEach(method -> getters.put(method.getSimpleName().toString(), method.getReturnType()));
        ElementFilter.fieldsIn(message.getEnclosedElements()).stream()
                .map(Object::toString)
                .filter(name -> name.endsWith(NUMBER_SUFFIX))
                .forEach(name -> unmatched.add(name.replace(NUMBER_SUFFIX, "").toLowerCase(Locale.ROOT)));
        ElementFilter.methodsIn(message.getEnclosedElements()).stream()
                .filter(method -> method.getAnnotation(Deprecated.class) != null)
                .forEach(
                        getter -> unmatched.remove(snake(getter.getSimpleName()).replaceFirst("^get_", "")));
    }

    Set<String> unmatched() {
        return unmatched;
    }

    /** Empty if there is no such field, or if it was taken before. */
    Optional<Field> take(String name) {
        if (!unmatched.remove(name)) {
            return Optional.empty();
        }
        String stem = upperCamel(name);
        boolean repeated = !getters.containsKey("get" + stem);
        return Optional.of(new Field(
                stem, Objects.requireNonNull(getters.get("get" + stem + (repeated ? "List" : ""))), repeated));
    }

    /** The name of the message's {@code oneof}. */
    String oneof() {
        return getters.keySet().stream()
                .filter(name -> name.matches("get.+Case"))
                .map(name -> snake(name.replaceAll("^get|Case$", "")))
                .findFirst()
                .orElse("oneof");
    }

    static String snake(CharSequence camel) {
        return camel.toString().replaceAll("(?<=.)(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
    }

    static String upperCamel(CharSequence name) {
        return Stream.of(name.toString().split("_"))
                .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
                .collect(Collectors.joining());
    }
}
