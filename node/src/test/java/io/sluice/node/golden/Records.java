package io.sluice.node.golden;

import io.sluice.node.command.Command;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.queue.GroupChange;
import io.sluice.node.model.queue.Rate;
import io.sluice.node.model.stream.PipeRoute;
import io.sluice.node.model.stream.PipeTarget;
import io.sluice.node.state.Keys;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Makes up a value of any record, so that no command, reply or row can be forgotten. */
final class Records {
    private static final List<Class<? extends Record>> ENTRIES_OF_BATCHES =
            List.of(Reply.Done.class, QueueReply.SentOne.class, Reply.Rejected.class);

    private final RandomValues randomValues;

    /** Kept because reflection on records and sealed types is slow. */
    private final Map<Class<?>, Shape> shapes = new HashMap<>();

    private final Map<Class<?>, List<Class<?>>> families = new HashMap<>();

    private record Shape(Constructor<?> constructor, List<Type> components) {
        static Shape of(Class<?> type) throws NoSuchMethodException {
            RecordComponent[] components = type.getRecordComponents();
            return new Shape(
                    type.getDeclaredConstructor(
                            Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new)),
                    Stream.of(components).map(RecordComponent::getGenericType).toList());
        }
    }

    Records(RandomValues randomValues) {
        this.randomValues = randomValues;
    }

    /** All records of a sealed family, in the order of their names. */
    static List<Class<?>> family(Class<?> sealed) {
        return sealed.isSealed()
                ? Stream.of(sealed.getPermittedSubclasses())
                        .sorted(Comparator.comparing(Class::getName)) // the compiler gives no order
                        .flatMap(one -> family(one).stream())
                        .toList()
                : List.of(sealed);
    }

    <T> T of(Class<T> type) {
        return type.cast(value(type));
    }

    private Object value(Type type) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            if (generic.getRawType().equals(Optional.class)) {
                return randomValues.flag() ? Optional.of(value(arguments[0])) : Optional.empty();
            }
            return generic.getRawType().equals(List.class) ? list(arguments[0]) : pairs();
        }
        if (type.equals(long.class)) {
            return randomValues.number();
        }
        if (type.equals(int.class) || type.equals(Integer.class)) {
            return randomValues.count();
        }
        if (type.equals(boolean.class) || type.equals(Boolean.class)) {
            return randomValues.flag();
        }
        if (type.equals(String.class)) {
            return randomValues.text();
        }
        if (type.equals(Bytes.class)) {
            return new Bytes(randomValues.bytes());
        }
        if (type.equals(Long.class)) {
            return randomValues.number();
        }
        if (type.equals(OptionalLong.class)) {
            return randomValues.flag() ? OptionalLong.of(randomValues.number()) : OptionalLong.empty();
        }
        return named((Class<?>) type);
    }

    private Object named(Class<?> type) {
        if (type.equals(ResourceKind.class)) { // so that a new kind changes no recorded sample
            return randomValues.one(List.of(ResourceKind.QUEUE));
        }
        if (type.equals(PipeRoute.class)) { // nor does a new target; PipeCodecTest has them all
            return new PipeRoute.FromQueue(of(ResourceId.class), randomValues.text(), of(PipeTarget.Handler.class));
        }
        if (type.isEnum()) {
            return randomValues.one(Arrays.asList(type.getEnumConstants()));
        }
        if (type.equals(NodeId.class)) {
            return new NodeId(randomValues.name());
        }
        if (type.equals(Rate.class)) {
            return new Rate(1 + randomValues.size(), 1 + randomValues.size());
        }
        if (type.equals(Keys.Text.class)) {
            return new Keys.Text(randomValues.name());
        }
        if (type.equals(Keys.TextIn.class)) {
            return new Keys.TextIn(of(ResourceId.class), randomValues.name());
        }
        if (type.equals(Reply.class)) {
            return value(randomValues.one(ENTRIES_OF_BATCHES));
        }
        if (type.equals(Command.class) || type.equals(OutboxMessage.class) || type.equals(GroupChange.class)) {
            return value(randomValues.one(families.computeIfAbsent(type, Records::family)));
        }
        return record(type);
    }

    private Object record(Class<?> type) {
        try {
            Shape shape = shapes.get(type);
            if (shape == null) {
                shape = Shape.of(type);
                shapes.put(type, shape);
            }
            return shape.constructor()
                    .newInstance(shape.components().stream().map(this::value).toArray());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("no value of " + type, e);
        }
    }

    private List<Object> list(Type element) {
        List<Object> list = new ArrayList<>();
        int size = randomValues.size();
        for (int i = 0; i < size; i++) {
            list.add(value(element));
        }
        return list;
    }

    private SortedMap<String, String> pairs() {
        SortedMap<String, String> pairs = new TreeMap<>();
        int size = randomValues.size();
        for (int i = 0; i < size; i++) {
            pairs.put(randomValues.name(), randomValues.text());
        }
        return pairs;
    }
}
