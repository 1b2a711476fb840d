using Platform.Storage.Journal;

namespace Platform.Core;

/// <summary>The outcome of a command: a refusal, or its result (see <see cref="Changes.Answer"/>).</summary>
[GenerateSerializer, Immutable, Alias("outcome")]
public readonly record struct CommandOutcome([property: Id(0)] Refusal? Refusal, [property: Id(1)] string Result);

/// <summary>
/// Runs the commands that change data outside a live room. It checks whether the request is a retry, calls the
/// feature's function that reads and decides, commits the returned <see cref="Changes"/>, and sends their notices.
/// <see cref="SentContent"/> notes a retry for the HTTP response, which is a refusal if the content differs.
/// Concurrency is optimistic: if a conflicting change was committed first, the command is decided again on the current
/// data.
/// </summary>
public sealed class CommandRunner(CommandStore commands, IJournal journal, IGrainFactory grains, TimeProvider clock)
    : IFeature
{
    /// <summary>The actor that the audit names for what Hub does by itself.</summary>
    private const string Hub = "hub";
    private const int MaxAttempts = 5;

    /// <summary>Like <see cref="RunFor"/>, for a command without a result. Returns null on success.</summary>
    public async Task<Refusal?> Run(
        string member,
        string? request,
        string subject,
        Func<DateTimeOffset, Task<Changes>> decide
    ) => (await RunFor(member, request, subject, decide)).Refusal;

    /// <summary>Runs a member's command at most once, and returns its outcome.</summary>
    /// <param name="member">The id of the member who sends the command.</param>
    /// <param name="request">
    /// The client's idempotency key. A retry with the same key changes nothing and gets the same result.
    /// </param>
    /// <param name="subject">What the command is about. Reusing the key for another subject is a conflict.</param>
    /// <param name="decide">Gets the current time and returns the changes. It may be called several times.</param>
    public async Task<CommandOutcome> RunFor(
        string member,
        string? request,
        string subject,
        Func<DateTimeOffset, Task<Changes>> decide
    )
    {
        if (request is null || !RequestId.IsValid(request))
        {
            return new CommandOutcome(CommonRefusals.Invalid, "");
        }

        for (var attempt = 1; ; attempt++)
        {
            if (await FindEarlierOutcome(member, request, subject) is { } before)
            {
                return before;
            }

            var now = clock.Now();
            var changes = await decide(now);
            var refusal = await Commit(
                member,
                CommandWrite.ForCurrentRequest(member, request, now, subject, changes.Result),
                now,
                changes
            );
            // Overtaken, the refusal for a Fenced commit, means that a conflicting change was committed first, so the
            // loop decides again.
            if (refusal != CommonRefusals.Overtaken || attempt == MaxAttempts)
            {
                // If the request was sent twice at once, this one may have been refused only because the other
                // succeeded.
                if (changes.Refusal is not null && await FindEarlierOutcome(member, request, subject) is { } meanwhile)
                {
                    return meanwhile;
                }

                return new CommandOutcome(refusal, refusal is null ? changes.Result : "");
            }
        }
    }

    /// <summary>
    /// Runs work that makes its own commits and is safe to repeat. The request id is optional. It is stored once all
    /// the work has succeeded, and a later retry then skips the work. An id that was used for another subject counts as
    /// no id.
    /// </summary>
    public async Task<Refusal?> RunRepeatable(string member, string? request, string subject, Func<Task<Refusal?>> work)
    {
        if (request is null || !RequestId.IsValid(request))
        {
            return await work();
        }

        if (await commands.Find(member, request, CancellationToken.None) is not { } done)
        {
            return await work() ?? await Run(member, request, subject, static _ => Task.FromResult(new Changes()));
        }

        if (done.Subject != subject)
        {
            return await work();
        }

        SentContent.Compare(request, done.Fingerprint);
        return null;
    }

    /// <summary>
    /// For a service that sees from its own data that a command was already done. It marks the request as a retry,
    /// compares it with the original if that is stored, and returns null for success.
    /// </summary>
    public async Task<Refusal?> NoteRetry(string member, string? request)
    {
        if (!RequestId.IsValid(request) || await commands.FindAndCompare(member, request!) is null)
        {
            SentContent.Note(Repeat.Unknown);
        }

        return null;
    }

    /// <summary>
    /// Returns the stored outcome if the command was already done, a conflict if its id was used for another subject,
    /// or else null.
    /// </summary>
    private async Task<CommandOutcome?> FindEarlierOutcome(string member, string request, string subject) =>
        await commands.FindAndCompare(member, request) switch
        {
            null => (CommandOutcome?)null,
            var done when done.Subject == subject => new CommandOutcome(null, done.Result),
            _ => new CommandOutcome(CommonRefusals.Conflict, ""),
        };

    /// <summary>
    /// Commits changes once, without a request id or a retry. It is meant for background work, which is still due at
    /// the job's next run if it meets a conflict or cannot be stored now.
    /// </summary>
    /// <param name="actorId">
    /// Who made the change, if Hub itself did not. It is empty for a person without an account.
    /// </param>
    public async Task<Refusal?> Run(Changes changes, string actorId = Hub) =>
        await Commit(actorId, null, clock.Now(), changes);

    // The notices are sent only if the commit is known to have succeeded.
    private async Task<Refusal?> Commit(string actor, CommandWrite? command, DateTimeOffset now, Changes changes)
    {
        // If the command was let through by a decision that the level above made on paper, its record joins the commit.
        var outside = OutsideDecision.TakeRecord(actor, now);
        if (changes.Refusal is { } refusal)
        {
            return refusal;
        }

        var writes = (outside is null ? changes : changes.Then(outside)).ToWrites(actor, command, now);
        var outcome = await journal.AppendAsync(writes);
        if (outcome != Platform.Storage.Journal.Commit.Done)
        {
            // Fenced without a fault is an ordinary conflict. Anything else fails the background job that is running, if any.
            if (outcome != Platform.Storage.Journal.Commit.Fenced || writes.FaultId is not null)
            {
                JobTurn.CommitFailed(writes.FaultId);
            }

            return CommonRefusals.Get(outcome) with
            {
                FaultId = writes.FaultId,
            };
        }

        changes.SendNotices(grains);
        return null;
    }
}
