using Platform.Storage.Journal;

namespace Platform.Core;

/// <summary>What became of a command: a refusal, or what it answers (<see cref="Changes.Answer"/>).</summary>
[GenerateSerializer, Immutable, Alias("outcome")]
public readonly record struct CommandOutcome([property: Id(0)] Refusal? Refusal, [property: Id(1)] string Result);

/// <summary>
/// The one way to change something outside a room: seen before, load, decide, commit, notify. Where another change was
/// committed first, the command is decided again on the current data.
/// </summary>
public sealed class CommandRunner(CommandStore commands, IJournal journal, IGrainFactory grains, TimeProvider clock)
    : IFeature
{
    /// <summary>What the hub does by itself stands in the audit under this name.</summary>
    private const string Hub = "hub";
    private const int Attempts = 5;

    /// <summary>As <see cref="RunFor"/>, where there is nothing to tell but that it is done.</summary>
    public async Task<Refusal?> Run(
        string member,
        string? request,
        string subject,
        Func<DateTimeOffset, Task<Changes>> decide
    ) => (await RunFor(member, request, subject, decide)).Refusal;

    /// <param name="member">Whose command it is.</param>
    /// <param name="request">The sender's own id: sent again, the command is done once and answers the same.</param>
    /// <param name="subject">What it is about. The same id for something else is a conflict.</param>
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
            if (await Before(member, request, subject) is { } before)
            {
                return before;
            }

            var now = clock.Now();
            var changes = await decide(now);
            var refusal = await Commit(
                member,
                CommandWrite.Sent(member, request, now, subject, changes.Result),
                now,
                changes
            );
            if (refusal != CommonRefusals.Overtaken || attempt == Attempts)
            {
                // Sent twice at once: what refuses the second may be what the first has done.
                return changes.Refusal is not null && await Before(member, request, subject) is { } meanwhile
                    ? meanwhile
                    : new CommandOutcome(refusal, refusal is null ? changes.Result : "");
            }
        }
    }

    /// <summary>
    /// For work that commits by itself and is safe to repeat. Its id is optional, and is noted once all of it is done.
    /// </summary>
    public async Task<Refusal?> Around(string member, string? request, string subject, Func<Task<Refusal?>> work)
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

    /// <summary>For a service that sees by its own state that a command is done: has it compared, and answers done.</summary>
    public async Task<Refusal?> DoneBefore(string member, string? request)
    {
        if (!RequestId.IsValid(request) || await commands.Recall(member, request!) is null)
        {
            SentContent.Note(Repeat.Unknown);
        }

        return null;
    }

    /// <summary>
    /// What the command came to where it was done already, and a conflict where its id was used for something else.
    /// </summary>
    private async Task<CommandOutcome?> Before(string member, string request, string subject) =>
        await commands.Recall(member, request) is not { } done ? null
        : done.Subject == subject ? new CommandOutcome(null, done.Result)
        : new CommandOutcome(CommonRefusals.Conflict, "");

    /// <summary>
    /// What is due by itself. Where it was overtaken or cannot be stored now, it is still due at the next turn.
    /// </summary>
    /// <param name="actorId">Who did it, where it was not the hub itself; empty for who has no account.</param>
    public async Task<Refusal?> Run(Changes changes, string actorId = Hub) =>
        await Commit(actorId, null, clock.Now(), changes);

    // Where a commit is not known to be done, nobody is told anything.
    private async Task<Refusal?> Commit(string actor, CommandWrite? command, DateTimeOffset now, Changes changes)
    {
        var outside = OutsideDecision.TakeRecord(actor, now);
        if (changes.Refusal is { } refusal)
        {
            return refusal;
        }

        var writes = (outside is null ? changes : changes.Then(outside)).Facts(actor, command, now);
        if (await journal.AppendAsync(writes) is not Platform.Storage.Journal.Commit.Done and var outcome)
        {
            if (outcome != Platform.Storage.Journal.Commit.Fenced || writes.FaultId is not null)
            {
                JobTurn.CommitFailed(writes.FaultId);
            }

            return CommonRefusals.Get(outcome) with
            {
                FaultId = writes.FaultId,
            };
        }

        changes.Notify(grains);
        return null;
    }
}
