package io.sluice.client.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.cli.apply.TemplateOrigin.Match;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TemplateOriginTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https://token@git.example/acme/mail | infra/template.yaml                | edited | SAME
            ssh://git@mirror:22/acme/mail.git/  | infra/.aws-sam/build/template.yaml | built  | SAME
            git@git.example:acme/mail.git       | deploy/infra/template.yaml         | text   | LIKELY
            git@git.example:acme/mail.git       | other/infra/template.yaml          | edited | OTHER
            git@git.example:acme/billing.git    | infra/template.yaml                | text   | OTHER
            git@git.example:rival/mail.git      | infra/template.yaml                | edited | OTHER
            """)
    void aTemplateIsKnownInEveryCheckoutOfItsRepository(String remote, String path, String text, Match match)
            throws IOException {
        checkOut("ann", "git@git.example:acme/mail.git");
        checkOut("bob", remote);

        assertThat(origin("bob/" + path, text).match(mark("ann/infra/template.yaml"), "mail"))
                .isEqualTo(match);
    }

    @Test
    void aTwinInTheSameRepositoryIsAnotherTemplate() throws IOException {
        checkOut("all", "git@git.example:acme/all.git");
        TemplateMark mail = mark("all/mail/infra/template.yaml");

        assertThat(origin("all/billing/infra/template.yaml", "text").match(mail, "mail"))
                .isEqualTo(Match.OTHER);
    }

    @Test
    void aWorktreeAndACloneOfAFolderAreCheckoutsToo() throws IOException {
        TemplateMark first = mark("first/template.yaml");
        checkOut("clone", folder.toRealPath().resolve("first").toString());
        write("clone/.git/worktrees/tree/commondir", "../..\n");
        write("tree/.git", "gitdir: ../clone/.git/worktrees/tree\n");

        assertThat(origin("tree/template.yaml", "edited").match(first, "mail")).isEqualTo(Match.SAME);
    }

    @Test
    void withoutGitATemplateIsKnownByItsPathOrItsText() throws IOException {
        TemplateMark mail = mark("mail/template.yaml");

        assertThat(origin("mail/template.yaml", "edited").match(mail, "mail")).isEqualTo(Match.SAME);
        assertThat(origin("mail/template.yaml", "edited").match(mail, "billing"))
                .isEqualTo(Match.LIKELY);
        assertThat(origin("copy/template.yaml", "text").match(mail, "mail")).isEqualTo(Match.LIKELY);
        assertThat(origin("copy/template.yaml", "edited").match(mail, "mail")).isEqualTo(Match.OTHER);
    }

    @Test
    void aPipedTemplateIsKnownOnlyByItsText() throws IOException {
        Path input = Path.of("/dev/null");
        TemplateMark mail = TemplateOrigin.of(input, "mail").mark("stdin", false, "", Optional.empty());

        assertThat(TemplateOrigin.of(input, "mail").match(mail, "")).isEqualTo(Match.LIKELY);
        assertThat(TemplateOrigin.of(input, "billing").match(mail, "")).isEqualTo(Match.OTHER);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aHereDocumentIsPipedAlthoughItIsADeletedFile() throws IOException {
        Path temporary = Files.createFile(folder.resolve("here"));
        Process shell = new ProcessBuilder("sleep", "600")
                .redirectInput(temporary.toFile())
                .start();
        try {
            Files.delete(temporary);

            assertThat(TemplateOrigin.of(Path.of("/proc/" + shell.pid() + "/fd/0"), "mail")
                            .piped())
                    .isTrue();
        } finally {
            shell.destroy();
        }
    }

    @Test
    void theMarkFitsATagAndKeepsTheFirstPlace() throws IOException {
        checkOut("job", "git@git.example:acme/mail.git");
        TemplateMark mark = mark("author/template.yaml");
        for (int job = 0; job <= TemplateMark.PLACES_MAX; job++) {
            String value = origin("job/" + job + "/" + "t".repeat(200), "text")
                    .mark("s".repeat(TemplateMark.STACK_CHARS_MAX), true, "mail", Optional.of(mark))
                    .value();
            assertThat(value).hasSize(256);
            mark = TemplateMark.parse(value).orElseThrow();
        }

        assertThat(origin("author/template.yaml", "edited").match(mark, "mail")).isEqualTo(Match.SAME);
    }

    private TemplateMark mark(String path) throws IOException {
        return TemplateMark.parse(origin(path, "text")
                        .mark("infra", false, "mail", Optional.empty())
                        .value())
                .orElseThrow();
    }

    private TemplateOrigin origin(String path, String text) throws IOException {
        return TemplateOrigin.of(write(path, text), text);
    }

    private void checkOut(String name, String remote) throws IOException {
        write(name + "/.git/config", "[remote \"fork\"]\n\turl = x:y\n[remote \"origin\"]\n\turl = " + remote + "\n");
    }

    private Path write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        return Files.writeString(folder.resolve(path), text);
    }
}
