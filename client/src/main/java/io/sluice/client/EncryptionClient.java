package io.sluice.client;

import io.grpc.MethodDescriptor;
import io.sluice.api.v1.ActivateEncryptionKeyRequest;
import io.sluice.api.v1.EncryptionKeyStatus;
import io.sluice.api.v1.EncryptionServiceGrpc;
import io.sluice.api.v1.ListEncryptionKeysRequest;
import io.sluice.api.v1.RetireEncryptionKeyRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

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
     * @param state {@code active}, {@code former} or {@code unused}
     * @param missingOn the running nodes whose files lack it
     */
    public record Key(String id, String state, List<String> missingOn) {}

    public List<Key> keys() {
        var answer = calls.work(
                EncryptionServiceGrpc.getListEncryptionKeysMethod(),
                ListEncryptionKeysRequest.getDefaultInstance(),
                Duration.ZERO);
        return answer.getKeysList().stream()
                .map(key -> new Key(key.getKeyId(), key.getState(), List.copyOf(key.getMissingOnList())))
                .toList();
    }

    /** Encrypts all new data with a key, and returns its id. An empty id stands for the last key in the file. */
    public String activate(String id) {
        var request = ActivateEncryptionKeyRequest.newBuilder().setKeyId(id);
        return calls.work(EncryptionServiceGrpc.getActivateEncryptionKeyMethod(), request.build(), WORK)
                .getKeyId();
    }

    /** Searches all stored data, and names for each former key up to 20 things that need it. */
    public Map<String, List<String>> uses(Consumer<String> progress) {
        var request = ListEncryptionKeysRequest.newBuilder().setFindUses(true).build();
        return search(EncryptionServiceGrpc.getListEncryptionKeysMethod(), request, progress).getKeysList().stream()
                .collect(Collectors.toMap(EncryptionKeyStatus::getKeyId, key -> List.copyOf(key.getNeededByList())));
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
