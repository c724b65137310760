package io.sluice.codegen;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Has this interface implemented by a class whose name begins with {@code Generated}. Each abstract method returns a
 * {@code SomeCodec<Value, Message>}, which is constructed from the two conversions and the message's parser.
 *
 * <ul>
 *   <li>A record is a message with fields of the same names. If both have only one, the names do not matter.
 *   <li>A record with one component can also be that component's scalar.
 *   <li>A sealed interface is a {@code oneof} with a field for each alternative.
 *   <li>A list is a repeated field, and an optional is a field that may be absent.
 *   <li>An enum is the result of its {@code number()}, and is read by its {@code of(int)}.
 *   <li>Any other type needs default methods {@code encodeSomething} and {@code decodeSomething} that convert it.
 * </ul>
 *
 * <p>A component or a field without its counterpart fails the compilation, unless the field is deprecated.
 * {@link Proto} declares the exceptions.
 */
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.TYPE)
public @interface GenerateCodec {}
