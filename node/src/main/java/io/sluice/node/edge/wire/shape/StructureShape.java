package io.sluice.node.edge.wire.shape;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A structure type with its members in model order. Equality is identity. */
public final class StructureShape implements Shape {
    private final String name;
    private final List<Member> members;
    private final Map<String, Member> byName = new HashMap<>();

    /** Creates a shape; the index of each member must be its position in the list. */
    public StructureShape(String name, List<Member> members) {
        this(name, self -> members);
    }

    /** For a structure that may contain itself. */
    StructureShape(String name, Function<StructureShape, List<Member>> members) {
        this.name = name;
        this.members = List.copyOf(members.apply(this));
        for (int i = 0; i < this.members.size(); i++) {
            Member member = this.members.get(i);
            if (member.index() != i || byName.put(member.name(), member) != null) {
                throw new IllegalArgumentException("members of " + name + " are out of order");
            }
        }
    }

    @Override
    public String name() {
        return name;
    }

    public List<Member> members() {
        return members;
    }

    /** The member with this name; null if there is none, which is common in requests. */
    public @Nullable Member member(String named) {
        return byName.get(named);
    }
}
