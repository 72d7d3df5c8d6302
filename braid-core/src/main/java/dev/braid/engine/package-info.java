/**
 * Runs tasks on the members of an existing cluster. {@code CRAWL.on(engine)} returns a {@link dev.braid.engine.RemoteFanOut}, whose methods
 * mirror {@link dev.braid.FanOut} but take a serializable {@link dev.braid.engine.RemoteFunction} or
 * {@link dev.braid.engine.RemoteConsumer}. A {@link dev.braid.engine.ScopedValueKey} identifies a scoped value to propagate, and
 * {@link dev.braid.engine.RemoteTask} tells a task whether it is being rerun.
 *
 * <p>An {@link dev.braid.engine.Engine} is the transport for one kind of cluster. On each member, a {@link dev.braid.engine.TaskServer}
 * handles the engine's requests, offering the slots, tags and resources of a {@link dev.braid.engine.MemberProfile}. A
 * {@link dev.braid.engine.ClusterSecret} authenticates the messages between the engine and the servers.
 *
 * <p>{@link dev.braid.engine.RemoteFanOut} gives the main rules for remote calls. The sections below add the details.
 *
 * <h2 id="serialization">Serialization</h2>
 *
 * <p>If a member cannot deserialize an element, the task moves to another member, and fails if no member is left. As with any serialized
 * record, a reference to an {@code Optional} from within its own value arrives as null. A {@code Path} is sent as text, so a JVM needs a
 * UTF-8 locale to receive non-ASCII names. The text has slashes as separators, so a relative path from Windows also works on Linux.
 *
 * <p>Prefer records if members may run different versions of your code. Record components can be added or removed, whereas almost any
 * change breaks an ordinary class without a {@code serialVersionUID}. A member that lacks the function's classes, or uses another version
 * of Braid's protocol, is skipped with a warning.
 *
 * <p>Large objects are sent in chunks of 256 KB per round trip. The transfer has no timeout of its own, but cancellation aborts the
 * transfer, and the task then counts as cancelled. A cancelled call still waits for smaller results, for
 * {@linkplain dev.braid##late-results late results} that its policy keeps, and for all results if the policy
 * {@linkplain dev.braid.FanOut#handlingDiscarded handles discarded ones}. Set a concurrency limit to keep that wait short. If a heap cannot
 * hold both an object and its serialized form, the task fails with a message that gives the size. Allow about 1 Mbit/s of bandwidth per
 * caller.
 *
 * <h2 id="exceptions">Exceptions</h2>
 *
 * <p>If an exception cannot be serialized, or the caller lacks or rejects its custom class, the exception is replaced. The replacement has
 * the original's message and stack trace, but none of its other fields. The replacement's class is the original's nearest JDK superclass,
 * so {@code Retry.on(IOException.class)} still matches. A suppressed exception gives the original class and the reason. If the JDK
 * superclass is {@code Exception} or {@code RuntimeException}, the replacement is an {@code EngineException} with these details in its
 * message. To keep your own class, make its unserializable fields {@code transient}.
 *
 * <p>The wrappers, causes and suppressed exceptions of a replaced exception are kept, except for a wrapper that needs its cause's exact
 * class. A chain that takes more than 1 MB becomes a single {@code EngineException} if any part of it cannot be sent.
 *
 * <h2 id="resource-use">Resource use</h2>
 *
 * <p>A caller keeps up to 2,048 tasks or 32 MB in flight per member, but always at least one task per slot. Without a concurrency limit,
 * the default window is 8,192 results. Set a limit if elements or results are large. The engine does not need a thread to wait for each
 * task.
 *
 * <p>Because each call gets all of a member's slots, nested calls cannot deadlock on slots. However, concurrent calls multiply the
 * connections, memory and file handles that a member needs.
 *
 * <h2 id="rate-limits">Rate limits</h2>
 *
 * <p>A rate limit applies to the times at which functions start on members. A task that had to wait for a slot, a resource or a member is
 * counted when it is finally sent, and a rerun takes new tokens. If a member or the network hangs, tasks that arrive more than about 200 ms
 * late are returned to the caller and counted again. That tolerance grows for large tasks and slow links, and doubles for a minute after it
 * is exceeded. These corrections do not apply to rates of 100,000 tasks per second or more.
 *
 * <p>A task on a member cannot reach its caller's rate: {@code settle} throws, and {@code pause} and {@code resize} affect only the
 * member's JVM and log a warning. A rate that the member uses for its own local calls works as usual. To settle, pause or resize the
 * caller's rate, let a local task under that rate make a remote call with a single element.
 *
 * <p>If a local task starts with such a call, the task takes new tokens for a rerun or after waiting through an outage, but not after
 * waiting for a resource or a shared limit. In two cases, tokens are taken only once. One is {@code Rate.call}, which limits only the start
 * of its block. The other is a long-term quota, which can take over a minute to recover from a burst. The task may have taken those tokens
 * for something other than the remote call, so Braid does not risk such a long wait to take them again.
 *
 * <h2 id="load-balancing">Load balancing</h2>
 *
 * <p>Members report how many tasks they have from all callers. For each task, the caller considers two members: a random member, and the
 * member that has received the least work from this caller. The less busy of the two gets the task. If a task fails, a suppressed exception
 * identifies the member that ran it.
 *
 * <p>Slots may stay idle if tasks have {@linkplain dev.braid.engine.RemoteFanOut#withAffinity affinity} or avoid a failing member.
 *
 * <p>A retry prefers a member that has not run the task yet. The task waits for a slot on such a member for about as long as another
 * attempt and its backoff would take. If the task needs all its remaining attempts for untried members, it waits indefinitely. These rules
 * also apply when a local task is retried and makes a call with a single remote task.
 *
 * <p>Between attempts, a task lends its slot to another task, within the call's concurrency limit and window. Up to three tasks per slot
 * can wait this way. Slots are lent only while later attempts succeed, so backoff still slows the call down during an outage or overload.
 * Once a retry has failed, or while failures are rising, a task that has lent its slot saves its remaining attempts: it waits until another
 * task succeeds, and takes that task's slot. If no task succeeds, one of the waiting tasks retries occasionally.
 *
 * <h2 id="outlier-detection">Outlier detection</h2>
 *
 * <p>A member that fails far more tasks than the others is taken out of rotation, and one warning is logged. Six consecutive exceptions are
 * enough if the other members have none; a {@code CancellationException} does not count. Each caller tracks this separately for each
 * function and remembers it between calls. A member that is out of rotation receives single tasks as probes until the probes succeed. The
 * backoff between probes grows to 30 seconds, or to twice the duration of a task. Probes are real tasks, so configure retries if you cannot
 * tolerate a failed task.
 *
 * <p>The {@linkplain dev.braid.engine.RemoteFanOut#withAffinity owner of a key} and the last suitable member always keep their tasks,
 * including retries. If nearly all members are broken, none is taken out of rotation. When tasks fail everywhere, the first member to
 * report failures is skipped only until the others fail too, and nothing is logged.
 *
 * <h2 id="member-crashes">Member crashes</h2>
 *
 * <p>A crash loses all tasks on a member, so the more tasks a member runs, the more crashes it takes to identify the task that is
 * responsible. A task that was lost twice is a suspect. Initially, each member reruns only one suspect, and accepts one more for each
 * suspect that finishes. If no member has joined or come back since the first loss, Braid is more cautious, to protect the remaining
 * members. As long as several members remain, each reruns only one suspect at a time, alongside other tasks, and the third crash fails that
 * suspect.
 *
 * <h2 id="cancellation">Cancellation</h2>
 *
 * <p>A task is classified as failed or cancelled when its response arrives. Members repeat interrupts as in a local call, and both the
 * member and the caller log stuck tasks.
 *
 * <p>When a call gives up on an unreachable member, the caller logs the unconfirmed tasks. By then the member has cancelled those tasks and
 * starts no more, because its lease expires 10 seconds after the last response that the caller received. A task can still outlive the call
 * if the task ignores cancellation or its process is paused. A task on a member that the engine no longer lists can also outlive the call,
 * until the lease expires. If a paused caller resumes after the lease has expired, the caller receives the finished results and restarts
 * the other tasks.
 *
 * <p>A result never arrives if its member is lost or the join timeout expires, so no discard action receives it.
 */
@NullMarked
package dev.braid.engine;

import org.jspecify.annotations.NullMarked;
