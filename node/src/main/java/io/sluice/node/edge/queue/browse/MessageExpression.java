package io.sluice.node.edge.queue.browse;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelOptions;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelRuntimeFactory;
import io.sluice.node.api.call.Validated;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.machine.PayloadFilter;
import io.sluice.node.model.queue.browse.BrowseEntry;
import io.sluice.node.model.queue.browse.BrowsedState;
import io.sluice.record.v1.AttributeRecord;
import io.sluice.record.v1.PayloadRecord;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A condition on a message in CEL (Common Expression Language). Evaluation always terminates: the only loops run over
 * lists and share a bound, and regular expressions match in linear time (RE2). Parts of the message that the expression
 * does not use are not decoded. Thread-safe.
 */
final class MessageExpression {
    private static final int CHARS_MAX = 4096;

    /** Maximum nesting of parentheses and operators; the parser is recursive. */
    private static final int DEPTH_MAX = 100;

    /** Number of syntax errors after which the parser stops. Only one is reported. */
    private static final int MISTAKES_MAX = 5;

    /** Maximum size of a compiled regular expression in RE2 instructions, which bounds the time of a match. */
    private static final int REGEX_STEPS_MAX = 1_000;

    /** Maximum number of loop iterations in one evaluation, over all lists. */
    private static final int ITERATIONS_MAX = 10_000;

    private static final CelOptions BOUNDS = CelOptions.current()
            .maxExpressionCodePointSize(CHARS_MAX)
            .maxParseRecursionDepth(DEPTH_MAX)
            .maxParseErrorRecoveryLimit(MISTAKES_MAX)
            .comprehensionMaxIterations(ITERATIONS_MAX)
            .maxRegexProgramSize(REGEX_STEPS_MAX)
            // Lets json.price > 10 match 10.5 too.
            .enableHeterogeneousNumericComparisons(true)
            .build();

    private static final CelCompiler COMPILER = CelCompilerFactory.standardCelCompilerBuilder()
            .setOptions(BOUNDS)
            .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
            .addVar("body", SimpleType.STRING)
            .addVar("json", SimpleType.DYN)
            .addVar("attributes", MapType.create(SimpleType.STRING, SimpleType.STRING))
            .addVar("group", SimpleType.STRING)
            .addVar("state", SimpleType.STRING)
            .addVar("age", SimpleType.INT)
            .addVar("receives", SimpleType.INT)
            .addVar("size", SimpleType.INT)
            .addVar("reason", SimpleType.STRING)
            .setResultType(SimpleType.BOOL)
            .build();

    /** Tests verify that it enforces the limits above. */
    private static final CelRuntime RUNTIME =
            CelRuntimeFactory.plannerRuntimeBuilder().setOptions(BOUNDS).build();

    private final CelRuntime.Program program;

    private final boolean usesState;

    private MessageExpression(CelAbstractSyntaxTree tree) throws CelEvaluationException {
        this.program = RUNTIME.createProgram(tree);
        this.usesState = tree.getReferenceMap().values().stream()
                .anyMatch(reference -> reference.name().equals("state"));
    }

    boolean usesState() {
        return usesState;
    }

    /** Compiles an expression, or returns the error in it. */
    static Validated<MessageExpression> of(String text) {
        if (text.isEmpty()) {
            return Validated.bad(QueueErrors.missing("Expression"));
        }
        if (text.length() > CHARS_MAX) {
            return Validated.bad(QueueErrors.expression("It must have at most " + CHARS_MAX + " characters."));
        }
        try {
            return Validated.good(new MessageExpression(COMPILER.compile(text).getAst()));
        } catch (CelValidationException | CelEvaluationException e) {
            return Validated.bad(QueueErrors.expression(String.valueOf(e.getMessage())));
        }
    }

    /** Evaluates it for a message as of this time. FAILED if a field is missing or has the wrong type. */
    PayloadFilter.Verdict evaluate(BrowseEntry message, PayloadRecord payload, long nowMillis) {
        try {
            Object result = program.eval(name -> Optional.ofNullable(value(name, message, payload, nowMillis)));
            // If the expression needs JSON and the body is not JSON, the result is unknown.
            if (!(result instanceof Boolean holds)) {
                return PayloadFilter.Verdict.FAILED;
            }
            return holds ? PayloadFilter.Verdict.MATCHED : PayloadFilter.Verdict.NOT_MATCHED;
        } catch (CelEvaluationException e) {
            return PayloadFilter.Verdict.FAILED;
        }
    }

    private static @Nullable Object value(String name, BrowseEntry message, PayloadRecord payload, long nowMillis) {
        return switch (name) {
            case "body" -> payload.getBody().toStringUtf8();
            case "json" -> JsonBody.read(payload.getBody()).orElse(null);
            case "attributes" -> attributes(payload);
            case "group" -> payload.getGroupId();
            case "state" -> state(message.state());
            case "age" -> Math.max(0, nowMillis - message.sentMillis()) / 1000;
            case "receives" -> message.receivesAt(nowMillis).orElse(null);
            case "size" -> (long) payload.getBody().size();
            case "reason" -> message.reasonAt(nowMillis).orElse(null);
            default -> null;
        };
    }

    private static Map<String, String> attributes(PayloadRecord payload) {
        Map<String, String> attributes = new LinkedHashMap<>();
        for (AttributeRecord attribute : payload.getAttributesList()) {
            if (!attribute.getBinary()) {
                attributes.put(attribute.getName(), attribute.getValue().toStringUtf8());
            }
        }
        return attributes;
    }

    private static String state(BrowsedState state) {
        return switch (state) {
            case VISIBLE -> "visible";
            case IN_FLIGHT -> "in_flight";
            case DELAYED -> "delayed";
        };
    }
}
