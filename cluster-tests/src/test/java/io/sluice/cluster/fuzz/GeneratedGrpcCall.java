package io.sluice.cluster.fuzz;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.sluice.api.v1.ItemAttributes;
import io.sluice.cluster.harness.Cluster;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;

/** Requests that follow the descriptors of a gRPC method. */
record GeneratedGrpcCall<Q, R>(Channel channel, MethodDescriptor<Q, R> method) implements GeneratedCall {
    private static final int DEPTH_MAX = 6;
    private static final Metadata.Key<String> CODE =
            Metadata.Key.of("sluice-error-code", Metadata.ASCII_STRING_MARSHALLER);

    static Stream<GeneratedCall> of(Channel channel, ServiceDescriptor service) {
        return service.getMethods().stream()
                .filter(method -> method.getType() == MethodDescriptor.MethodType.UNARY)
                .map(method -> new GeneratedGrpcCall<>(channel, method));
    }

    @Override
    public String name() {
        return method.getFullMethodName();
    }

    @Override
    public boolean make(Values values) {
        Message empty = (Message) method.parseRequest(InputStream.nullInputStream());
        Q request = method.parseRequest(
                fill(empty.newBuilderForType(), "", values, 0).toByteString().newInput());
        try {
            learn(
                    "",
                    ClientCalls.blockingUnaryCall(
                            channel, method, CallOptions.DEFAULT.withDeadlineAfter(Cluster.HEALTHY_WITHIN), request),
                    values);
            return true;
        } catch (StatusRuntimeException refused) {
            if (refused.getTrailers() == null
                    || !refused.getTrailers().containsKey(CODE)
                    || refused.getStatus().getCode() == Status.Code.INTERNAL) {
                throw new AssertionError("%.200s for %.500s".formatted(refused.getMessage(), request), refused);
            }
            return false;
        }
    }

    private static Message fill(Message.Builder message, String outerName, Values values, int depth) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            String name = message instanceof ItemAttributes.Builder ? outerName : field.getName();
            if (depth == DEPTH_MAX
                    || field.getName().equals("request_id")
                    || !values.sets(name, name.equals(outerName))) {
                continue;
            }
            if (field.isRepeated()) {
                for (int left = values.count(); left > 0; left--) {
                    message.addRepeatedField(field, value(message, field, name, values, depth));
                }
            } else {
                message.setField(field, value(message, field, name, values, depth));
            }
        }
        return message.build();
    }

    private static Object value(Message.Builder parent, FieldDescriptor field, String name, Values values, int depth) {
        if (field.isMapField()) {
            Message.Builder entry = parent.newBuilderForField(field);
            List<FieldDescriptor> parts = field.getMessageType().getFields();
            Object key = value(entry, parts.get(0), name, values, depth);
            return entry.setField(parts.get(0), key)
                    .setField(parts.get(1), value(entry, parts.get(1), key.toString(), values, depth))
                    .build();
        }
        return switch (field.getJavaType()) {
            case STRING -> values.text(name);
            case BYTE_STRING -> ByteString.copyFromUtf8(values.text("message"));
            case INT -> (int) values.number();
            case LONG -> values.number();
            case FLOAT -> (float) values.number();
            case DOUBLE -> values.oneIn(10) ? Double.NaN : (double) values.number();
            case BOOLEAN -> values.oneIn(2);
            case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown((int) values.number());
            case MESSAGE -> fill(parent.newBuilderForField(field), name, values, depth + 1);
        };
    }

    private static void learn(String name, Object value, Values values) {
        if (value instanceof Message message) {
            message.getAllFields().forEach((field, its) -> learn(field.getName(), its, values));
        } else if (value instanceof List<?> list) {
            list.forEach(element -> learn(name, element, values));
        } else if (value instanceof String text) {
            values.learn(name, text);
        }
    }
}
