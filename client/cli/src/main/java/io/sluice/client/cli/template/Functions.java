package io.sluice.client.cli.template;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The functions of a template, and the URLs at which the user runs them. */
final class Functions {
    private static final String INVOKE = "/2015-03-31/functions/%s/invocations";

    /** The pipe's default. A longer one leaves the function this margin to time out first. */
    private static final int TIMEOUT_SECONDS_MIN = 30;

    private static final int TIMEOUT_MARGIN_SECONDS = 10;

    private final Resources resources;
    private final Stack stack;
    private final TemplateOptions options;
    private final Set<String> namesUsed = new HashSet<>();
    private final Map<String, String> sourceByUrl = new HashMap<>();

    /**
     * @param id the logical id, or the name of a function from outside the template
     * @param resource empty for such a function
     */
    record Target(String id, Optional<Value> resource) {}

    Functions(Resources resources, TemplateOptions options) {
        this.resources = resources;
        this.stack = resources.stack;
        this.options = options;
    }

    /** Takes a name or an ARN, with or without a version. */
    Target find(Value reference) {
        String name = reference.text().replaceFirst(".*:function:", "").replaceFirst(":.*", "");
        return declared()
                .filter(resource -> hasName(resource, name))
                .findFirst()
                .map(resource -> new Target(resource.name(), Optional.of(resource)))
                .orElse(new Target(name, Optional.empty()));
    }

    /** A setting of the function, or else of SAM's {@code Globals}. */
    Optional<Value> setting(Target function, String key) {
        return function.resource
                .map(resource -> {
                    Value own = resource.member("Properties").member(key);
                    return own.isGiven() || !Stack.typeOf(resource).contains("Serverless")
                            ? own
                            : stack.root.member("Globals").member("Function").member(key);
                })
                .filter(Value::isGiven);
    }

    /** The settings for calls that nobody waits for, such as those of a topic. */
    Optional<Value> invokeConfig(Target function) {
        return setting(function, "EventInvokeConfig")
                .or(() -> stack.resources().members().stream()
                        .filter(resource -> Stack.typeOf(resource).equals("AWS::Lambda::EventInvokeConfig"))
                        .filter(resource -> Stack.ifResolved(() -> stack.isEnabled(resource)
                                        && find(resource.member("Properties").member("FunctionName"))
                                                .equals(function))
                                .orElse(false))
                        .findFirst()
                        .map(resource -> {
                            resources.taken.add(resource);
                            return resource.member("Properties");
                        }));
    }

    /**
     * Whether a queue or a stream gets a pipe that calls the function. If not, its messages wait, and a note says so.
     *
     * @param name as for {@link #addPipe}
     */
    boolean isCalled(Target function, Value declared, String name, Kind kind, Value source) {
        // Without a URL, the function's own settings need not be resolved.
        boolean off = !declared.member("Properties").member("Enabled").flagOr(true)
                || (hasUrl(function) && reservedConcurrency(function) == 0);
        if (off) {
            Stack.ifResolved(() -> Resources.resource(kind, resources.nameIn(kind, source)))
                    .ifPresent(resource -> resources.switchedOff.put(resource, pipeName(name)));
            resources.note(declared, "gets no pipe, because the template switches its function off");
        } else if (!hasUrl(function)) {
            resources.note(
                    declared, "gets no pipe, because its function has no URL; give --function " + function.id + "=URL");
        }
        return !off && hasUrl(function);
    }

    boolean hasUrl(Target function) {
        return url(function).isPresent();
    }

    private String pipeName(String name) {
        return Kind.STREAM.generateName(stack.name + "-" + name, false);
    }

    private int reservedConcurrency(Target function) {
        return setting(function, "ReservedConcurrentExecutions")
                .map(value -> value.numberOr(0))
                .orElse(Integer.MAX_VALUE);
    }

    /** Adds a pipe that calls the function, which must be callable. Stacks that share a source keep their own. */
    Draft addPipe(Draft from, String name, Target function, Value source, int concurrencyMax) {
        String url = url(function).orElseThrow();
        String earlier = sourceByUrl.putIfAbsent(url, name);
        if (earlier != null && url.endsWith(INVOKE.formatted("function"))) {
            resources.note(
                    source, "shares its URL with " + earlier + ", and AWS's emulator exits at two calls at once");
        }
        int reserved = reservedConcurrency(function);
        int timeout =
                setting(function, "Timeout").map(value -> value.numberOr(0)).orElse(0) + TIMEOUT_MARGIN_SECONDS;
        return from.section("pipes", source)
                .section(pipeName(name), source)
                .set("url", source, url)
                .set("format", source, "lambda")
                .set(
                        "concurrency",
                        source,
                        Math.min(options.concurrency, Math.max(1, Math.min(reserved, concurrencyMax))))
                .set("timeoutSeconds", source, Math.max(TIMEOUT_SECONDS_MIN, timeout));
    }

    /** To be called last. */
    void checkGiven() {
        declared().forEach(resource -> url(new Target(resource.name(), Optional.of(resource))));
        for (String name : options.functions.keySet()) {
            stack.resources()
                    .require(
                            namesUsed.contains(name),
                            "there is no function " + name + "; the template has "
                                    + declared().map(Value::name).toList());
        }
    }

    private Optional<String> url(Target function) {
        // The CDK adds a hash to the id of a construct.
        List<String> names = options.functions.keySet().stream()
                .filter(name -> function.id.matches(Pattern.quote(name) + "([0-9A-F]{8})?")
                        || function.resource
                                .filter(resource -> hasName(resource, name))
                                .isPresent())
                .toList();
        namesUsed.addAll(names);
        return names.stream()
                .min(Comparator.comparing(name -> !name.equals(function.id)))
                .map(options.functions::get)
                .map(url -> url.matches("\\w+://[^/]*") ? url + INVOKE.formatted("function") : url)
                .or(() -> Optional.ofNullable(options.lambdaEndpoint)
                        .map(base -> base.replaceFirst("/+$", "") + INVOKE.formatted(function.id)));
    }

    private Stream<Value> declared() {
        return stack.resources().members().stream()
                .filter(resource -> Kind.of(Stack.typeOf(resource)).equals(Optional.of(Kind.FUNCTION)));
    }

    /** A function whose own name cannot be resolved is not the one that a resolved name refers to. */
    private boolean hasName(Value resource, String name) {
        return Stack.ifResolved(() -> stack.isEnabled(resource)
                        && stack.nameOf(resource, Kind.FUNCTION).equals(name))
                .orElse(false);
    }
}
