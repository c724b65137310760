package io.sluice.client;

import io.grpc.MethodDescriptor;
import io.sluice.api.v1.ActivateEncryptionKeyRequest;
import io.sluice.api.v1.EncryptionKeyStatus;
import io.sluice.api.v1.EncryptionServiceGrpc;
import io.sluice.api.v1.ListEncryptionKeysRequest;
import io.sluice.api.v1.RetireEncryptionKeyRequest;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Chooses the keys of encryption at rest. The keys are in a file on each node, and never travel. */
public final class EncryptionClient {
    private static final Duration WORK = Duration.ofSeconds(12);

    private final PromptCalls calls;

    EncryptionClient(PromptCalls calls) {
        this.calls = calls;
    }

    /**
     * A key.
     *
     * @param state {@code active}, {@code former} or {@code unused}; in {@link #uses} also {@code retired}, for a key
     *     that nodes may lack although data needs it
     * @param missingOn the running nodes whose files lack it
     */
    public record Key(String id, String state, List<String> missingOn) {}

    public List<Key> keys() {
        var answer = calls.work(
                EncryptionServiceGrpc.getListEncryptionKeysMethod(),
                ListEncryptionKeysRequest.getDefaultInstance(),
                Duration.ZERO);
        return answer.getKeysList().stream().map(EncryptionClient::key).toList();
    }

    private static Key key(EncryptionKeyStatus status) {
        return new Key(status.getKeyId(), status.getState(), List.copyOf(status.getMissingOnList()));
    }

    /** Encrypts all new data with a key, and returns its id. An empty id stands for the last key in the file. */
    public String activate(String id) {
        var request = ActivateEncryptionKeyRequest.newBuilder().setKeyId(id);
        return calls.work(EncryptionServiceGrpc.getActivateEncryptionKeyMethod(), request.build(), WORK)
                .getKeyId();
    }

    /** Searches all stored data, and names for each key but the active one up to 20 things that need it. */
    public Map<Key, List<String>> uses(Consumer<String> progress) {
        var request = ListEncryptionKeysRequest.newBuilder().setFindUses(true).build();
        Map<Key, List<String>> uses = new LinkedHashMap<>();
        search(EncryptionServiceGrpc.getListEncryptionKeysMethod(), request, progress)
                .getKeysList()
                .forEach(status -> uses.put(key(status), List.copyOf(status.getNeededByList())));
        return uses;
    }

    /** Lets nodes run without a former key. Refused while stored data may need it. */
    public void retire(String id) {
        retire(id, false, progress -> {});
    }

    /** With {@code force} nothing is searched, and what needs the key is unreadable once it leaves the nodes' files. */
    public void retire(String id, boolean force, Consumer<String> progress) {
        var request = RetireEncryptionKeyRequest.newBuilder().setKeyId(id).setForce(force);
        search(EncryptionServiceGrpc.getRetireEncryptionKeyMethod(), request.build(), progress);
    }

    private <Q, R> R search(MethodDescriptor<Q, R> method, Q request, Consumer<String> progress) {
        while (true) {
            try {
                return calls.work(method, request, WORK);
            } catch (SluiceException.Rejected e) {
                if (!e.code().equals("SearchInProgress")) {
                    throw e;
                }
                progress.accept(String.valueOf(e.getMessage()).replaceFirst("\\. .*", ""));
            }
        }
    }
}
