package io.sluice.node.worker.link;

import com.google.common.base.Suppliers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.profiles.ProfileFileSupplier;

/** The credentials of a remote. AWS's providers may block, so they are asked on another thread, once at a time. */
public final class RemoteCredentials implements Supplier<CompletableFuture<AwsCredentialsIdentity>> {
    /** The providers renew temporary credentials minutes before these expire. */
    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long WAIT_SECONDS_MAX = 20;

    private final Supplier<AwsCredentialsProvider> provider;
    private final Executor threads;
    private @Nullable CompletableFuture<AwsCredentialsIdentity> latest;
    private long askedNanos;

    /** @param profile empty for AWS's default chain */
    public RemoteCredentials(String profile, Executor threads) {
        this.threads = threads;
        this.provider = Suppliers.memoize(() -> profile.isEmpty()
                ? DefaultCredentialsProvider.builder()
                        .profileFile(ProfileFileSupplier.defaultSupplier())
                        .build()
                : ProfileCredentialsProvider.builder()
                        .profileFile(ProfileFileSupplier.defaultSupplier())
                        .profileName(profile)
                        .build());
    }

    @Override
    public synchronized CompletableFuture<AwsCredentialsIdentity> get() {
        if (latest == null || (latest.isDone() && System.nanoTime() - askedNanos > KEPT_NANOS)) {
            askedNanos = System.nanoTime();
            latest = CompletableFuture.supplyAsync(() -> provider.get().resolveCredentials(), threads);
        }
        return latest.copy().orTimeout(WAIT_SECONDS_MAX, TimeUnit.SECONDS);
    }
}
