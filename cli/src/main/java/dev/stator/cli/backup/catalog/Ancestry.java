package dev.stator.cli.backup.catalog;

import dev.stator.cli.backup.format.Header;
import dev.stator.cli.backup.format.Manifest;
import dev.stator.cli.text.PrintableText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the ancestors of incremental backups among the backups of a destination, also in renamed folders. Pure. */
public final class Ancestry {
    /** A restore reads the key list once for each backup of the chain. */
    static final int CHAIN_BACKUPS_MAX = 30;

    private final Map<String, List<Summary>> byName = new HashMap<>();

    public Ancestry(List<Summary> all) {
        for (Summary each : all) {
            Stream.concat(Stream.of(each.name()), each.header().map(Header::name).stream())
                    .distinct()
                    .forEach(name ->
                            byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(each));
        }
    }

    /** A complete backup that only has the ancestor's name is another backup. */
    public Optional<Summary> find(Header.Ancestor wanted) {
        return byName.getOrDefault(wanted.name(), List.of()).stream()
                .filter(each -> each.header().map(Header::asAncestor).equals(Optional.of(wanted))
                        || each.contents().isEmpty() && each.name().equals(wanted.name()))
                .min(Comparator.comparing((Summary each) -> each.contents().isEmpty())
                        .thenComparing(each -> !each.name().equals(wanted.name())));
    }

    /** Returns the ancestors that exist, the oldest first. */
    public List<Summary> of(Header backup) {
        return backup.ancestors().stream().flatMap(each -> find(each).stream()).toList();
    }

    /** Returns the ancestors that exist and then the backup, which has a header. */
    public List<Summary> chainOf(Summary backup) {
        return Stream.concat(of(backup.header().orElseThrow()).stream(), Stream.of(backup))
                .toList();
    }

    /** Says which of the other backups build on this one, if any does. */
    public Optional<String> dependents(String name, List<Summary> others) {
        List<String> names = others.stream()
                .filter(each -> each.header().map(this::of).orElse(List.of()).stream()
                        .anyMatch(ancestor -> ancestor.name().equals(name)))
                .map(each -> PrintableText.all(each.name()))
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("later backups need it (" + String.join(", ", names) + ")");
    }

    /** Names the oldest ancestor that is missing or not complete. */
    public Optional<String> damage(Header backup) {
        for (Header.Ancestor ancestor : backup.ancestors()) {
            Optional<Summary> found = find(ancestor);
            if (found.isEmpty()) {
                return Optional.of("its ancestor " + PrintableText.all(ancestor.name()) + " is missing");
            } else if (found.get().state() != Summary.State.COMPLETE) {
                return Optional.of("its ancestor " + described(found.get()));
            }
        }
        return Optional.empty();
    }

    /** Names the oldest ancestor that has a {@link Summary#flaw}. */
    public Optional<String> flaw(Header backup) {
        return of(backup).stream()
                .filter(each -> each.flaw().isPresent())
                .findFirst()
                .map(each -> "its ancestor " + described(each));
    }

    /** Adds what is wrong with its ancestors to a backup that is complete by itself. */
    public Summary judged(Summary backup) {
        if (backup.state() != Summary.State.COMPLETE) {
            return backup;
        }
        Header header = backup.header().orElseThrow();
        return backup.with(damage(header), backup.flaw().or(() -> flaw(header)));
    }

    /** Says why the next backup should begin a new chain, although the chain of this complete one is undamaged. */
    public Optional<String> reasonForNewChain(Summary newest) {
        List<Manifest.Contents> chain = chainOf(newest).stream()
                .map(each -> each.contents().orElseThrow())
                .toList();
        long incrementBytes =
                chain.stream().skip(1).mapToLong(Manifest.Contents::copiedBytes).sum();
        if (!newest.contents().orElseThrow().hasKeyList()) {
            return Optional.of("the backup " + PrintableText.all(newest.name()) + " has no key list");
        } else if (chain.size() >= CHAIN_BACKUPS_MAX) {
            return Optional.of("the last chain has " + chain.size() + " backups");
        } else if (chain.size() > 1 && incrementBytes >= chain.get(0).copiedBytes()) {
            return Optional.of("the incremental backups have outgrown the last full one");
        }
        return Optional.empty();
    }

    /** Names a backup that is not complete or has a flaw, and says what is wrong. */
    public static String described(Summary backup) {
        Summary.State state = backup.state() == Summary.State.COMPLETE ? Summary.State.DAMAGED : backup.state();
        return PrintableText.all(backup.name() + " is " + state.name().toLowerCase(Locale.ROOT)
                + backup.problem().or(backup::flaw).map(fault -> ": " + fault).orElse(""));
    }
}
