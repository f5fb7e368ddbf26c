package dev.stator.e2e.model;

import dev.stator.e2e.model.Calendar.Pace;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.state.Chain;
import net.jqwik.api.state.Transformer;
import net.jqwik.api.statistics.Statistics;
import org.jspecify.annotations.Nullable;

/** Gives the properties of a test class their stories, which all run on one store. */
@AddLifecycleHook(value = Effort.class, propagateTo = PropagationMode.ALL_DESCENDANTS)
abstract class Stories {
    /** This checkout, or another one that is built. */
    static final Path CHECKOUT = Path.of(System.getProperty("model.checkout", ".."));

    private static final int STEPS = 30;
    private static final String COMPARED = "compared with the model";

    private static @Nullable ModelStore store;

    static void start(Path checkout, ModelStore.Conflicts conflicts) throws IOException {
        store = new ModelStore(checkout, conflicts);
    }

    @AfterContainer
    static void stop() throws IOException {
        if (store != null) {
            store.close();
            store = null;
        }
    }

    @Provide
    Arbitrary<Chain<Story>> ofOneObject() {
        return storiesOf(Steps.OF_ONE_OBJECT, Pace.OF_REQUESTS);
    }

    @Provide
    Arbitrary<Chain<Story>> ofRequests() {
        return storiesOf(Steps.REQUESTS, Pace.OF_REQUESTS);
    }

    @Provide
    Arbitrary<Chain<Story>> ofSiblings() {
        return storiesOf(Steps.OF_SIBLINGS, Pace.OF_REQUESTS);
    }

    @Provide
    Arbitrary<Chain<Story>> ofRequestsAndCommands() {
        return storiesOf(Steps.REQUESTS_AND_COMMANDS, Pace.OF_COMMANDS);
    }

    @Provide
    Arbitrary<Chain<Story>> ofMistakes() {
        return storiesOf(Steps.OF_MISTAKES, Pace.OF_COMMANDS);
    }

    @Provide
    Arbitrary<Chain<Story>> ofRenewals() {
        return storiesOf(Steps.OF_RENEWALS, Pace.OF_REQUESTS);
    }

    @Provide
    Arbitrary<Chain<Story>> ofRenewalsAndCommands() {
        return storiesOf(Steps.OF_RENEWALS_AND_COMMANDS, Pace.OF_COMMANDS);
    }

    @Provide
    Arbitrary<Chain<Story>> ofRetention() {
        return storiesOf(Steps.OF_RETENTION, Pace.OF_COMMANDS);
    }

    /** Takes the steps. A busy machine may cut stories short, but a property fails if that leaves few steps. */
    static void run(Chain<Story> steps) {
        for (Story story : steps) {
            Statistics.label("steps").collect(story.reasonToAbandon().orElse(COMPARED));
        }
        Statistics.label("steps").coverage(all -> all.check(COMPARED).percentage(share -> share >= 10));
    }

    /** Takes steps that random stories seldom have. It begins again if the machine was too slow for one. */
    static void tell(Step... steps) {
        Eventually.await("a story without a slow step").pollInSameThread().until(() -> {
            Story story = new Story(Objects.requireNonNull(store), Pace.OF_COMMANDS);
            List.of(steps).forEach(story::take);
            return story.reasonToAbandon().isEmpty();
        });
    }

    private static Arbitrary<Chain<Story>> storiesOf(Arbitrary<Step> steps, Pace pace) {
        Arbitrary<Transformer<Story>> transformers =
                steps.map(step -> Transformer.mutate(step.getClass().getSimpleName(), story -> story.take(step)));
        return Chain.startWith(() -> new Story(Objects.requireNonNull(store), pace))
                .withTransformation(_ -> transformers)
                .withMaxTransformations(STEPS);
    }
}
