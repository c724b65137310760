package io.sluice.codegen;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** How a component of a record, or an alternative of a sealed interface, departs from {@link GenerateCodec}'s rules. */
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.FIELD})
public @interface Proto {
    /** The name of its field; with {@link #inline}, what the names of its fields begin with. */
    String value() default "";

    /** Its components or alternatives are fields of the enclosing message. */
    boolean inline() default false;

    /** The value that an absent field stands for, and that is never written: a constant of its type, or a number. */
    String absent() default "";

    /** The method of the codec that converts the field's value when it is read, instead of the usual one. */
    String readBy() default "";

    /** The fields that the codec's {@code writeName(record, builder)} and {@code readName(message)} take care of. */
    String[] custom() default {};

    /** For a record that shares its message with another: the fields that only the other uses. */
    String[] unused() default {};
}
