using Grains.Gatherings;
using Grains.Members;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Modules.Meetings;
using Platform.Storage.Journal;

namespace Modules.Study;

/// <summary>
/// Sequences a <see cref="ReflectionThread"/>: of two equal texts the first stored wins, whichever web nodes they came through.
/// </summary>
internal sealed class ReflectionsGrain(
    IGatheringStore store,
    HubDatabase database,
    ThreadAccessRules threads,
    IJournal journal,
    TimeProvider clock,
    IOptions<RoomOptions> options,
    ILogger<ReflectionsGrain> log
) : Grain, IReflectionsGrain, ILogOwner<ReflectionThread, UnitOfWork>
{
    private (long Version, PairSet Pairs) _article;

    private string Id => this.GetPrimaryKeyString();
    private RoomTurn<ReflectionThread, UnitOfWork> Turn => field ??= new(this, journal, log);

    public async Task<RoomAnswer[]> Submit(string node, RoomCommand[] commands, BatchId id)
    {
        var doors = new Dictionary<string, ThreadEntry?>(StringComparer.Ordinal);
        foreach (var actor in commands.Select(static command => command.Actor).DistinctBy(static actor => actor.Member))
        {
            doors[actor.Member] = await threads.Enter(actor, Id);
        }

        if (doors.Values.FirstOrDefault(static entry => entry is not null) is not { } item)
        {
            return Array.ConvertAll(commands, static _ => new RoomAnswer(CommonRefusals.NotFound));
        }

        if (item.Article is { } article && _article.Version != article.Version)
        {
            _article = (article.Version, PairSet.Create($"{article.Title}\n{Prose.Plain(article.Body)}"));
        }

        // Only now: loading founds the thread, and the id may name nothing.
        await Turn.Load();
        return await Turn.Submit(node, commands, id, (thread, some) => Prepare(thread, some, doors));
    }

    public UnitOfWork Begin(ReflectionThread state, string node) => state.Begin(clock.Now());

    public WriteBatch? Seal(ReflectionThread state, UnitOfWork work) =>
        work.IsEmpty ? null : work.ToWrites() with { IsStudyThread = true };

    public ValueTask Publish(ReflectionThread state, UnitOfWork work)
    {
        work.NotifyMembers(GrainFactory);
        // A flag makes no entry, so nobody notices it.
        if (RoomId.IsTopic(Id) && work.Entries.Count > 0)
        {
            GrainFactory.Notify(MemberNotifications.OpenPages, new Notice(Topic.Notice, ""));
        }

        return ValueTask.CompletedTask;
    }

    public async Task<ReflectionThread?> Load(
        ReflectionThread? discarded,
        bool takesFence,
        CancellationToken cancellation
    )
    {
        var (head, fence) = !takesFence
            ? await database.First<(long, long)>($"select head, fence from study_thread where id = {Id}", cancellation)
            : await database.WriteAsync(
                async (_, transaction) =>
                    (await transaction.Query<(long Head, long Fence)>(ThreadRows.Take(Id, clock.Now())))[0],
                cancellation
            );
        var worths = await database.Query<(long Seq, Worth Worth)>(
            $"select seq, worth from reflection where item = {Id}",
            cancellation
        );
        var thread = new ReflectionThread(
            Id,
            fence,
            worths.ToDictionary(static it => it.Seq, static it => it.Worth),
            options.Value
        );
        await store.Replay(Id, 0, head, thread.Apply, cancellation);
        thread.Moderation.Flags.Load(await store.Flags(Id, cancellation));
        return thread;
    }

    private async ValueTask<Func<RoomCommand, UnitOfWork, RoomAnswer>> Prepare(
        ReflectionThread thread,
        RoomCommand[] commands,
        Dictionary<string, ThreadEntry?> doors
    )
    {
        var own = await Own([.. commands.OfType<Post>().Select(static post => post.Actor.Member).Distinct()]);
        await ReadWithheld(thread, commands);
        if (Array.Exists(commands, static command => command is Flag))
        {
            thread.ThreadNode = await database.First<string>($"select node from study_item where id = {Id}") ?? "";
        }

        return (command, work) =>
            doors[command.Actor.Member] is { } entry
                ? Decide(command, entry, work)
                : new RoomAnswer(CommonRefusals.NotFound);

        RoomAnswer Decide(RoomCommand command, ThreadEntry entry, UnitOfWork work) =>
            command switch
            {
                IOfficerCommand when !entry.Officer => new RoomAnswer(RightRefusals.OfficerOnly),
                Post post => thread.Say(post, _article.Pairs, own[post.Actor.Member], entry.Officer, work),
                TakeBack back => thread.Moderation.TakeBack(back, work),
                Flag flag => thread.Moderation.Flag(flag, work),
                Hide hide => thread.Moderation.Hide(hide, work),
                DismissFlags dismiss => thread.Moderation.Dismiss(dismiss, work),
                Appeal appeal => thread.Moderation.Appeal(appeal, work),
                EscalateAppeal escalate => thread.Moderation.Escalate(escalate, work),
                DecideAppeal decide
                    when thread.Moderation.Flags.AppealOf(decide.Seq) is { Escalated: true, Restored: null }
                        && Rights.AuthorizeSuperior(decide.Actor, entry.Path) is not null => new RoomAnswer(
                    ModerationRefusals.AppealAbove
                ),
                DecideAppeal decide => thread.Moderation.JudgeAppeal(decide, work),
                _ => new RoomAnswer(CommonRefusals.Invalid),
            };
    }

    /// <summary>What these members have written lately below any item, and how many in all.</summary>
    private async Task<Dictionary<string, OwnTexts>> Own(string[] members)
    {
        if (members.Length == 0)
        {
            return [];
        }

        // The count comes first: a text that is stored after it takes the next number, and this commit is then refused.
        var counts = (
            await database.Query<(string Member, long Count)>(
                $"select member, max(nth) as count from reflection where member in {members} group by member"
            )
        ).ToDictionary(static row => row.Member, static row => row.Count);
        var since = clock.Now() - ReflectionRules.Remembered;
        var texts = (
            RoomId.IsTopic(Id)
                ? []
                : await database.Query<(string Member, string Body)>(
                    $"""
                    select r.member, m.body from reflection r join message m on m.gathering = r.item and m.seq = r.seq
                    where r.member in {members} and r.at >= {since} and r.item <> {Id} and substr(r.item, 1, 2) = 's-'
                        and (r.gone is null or r.gone = {Gone.Hidden})
                    """
                )
        ).ToLookup(static row => row.Member, static row => PairSet.Create(EntryBody.Read(row.Body).Text ?? ""));
        return members.ToDictionary(
            static member => member,
            member => new OwnTexts(counts.GetValueOrDefault(member), texts[member])
        );
    }

    private async Task ReadWithheld(ReflectionThread thread, RoomCommand[] commands)
    {
        thread.Moderation.HiddenMessages.Clear();
        foreach (
            var decide in commands
                .OfType<DecideAppeal>()
                .Where(decide => decide.Restore && decide.Seq > 0 && decide.Seq <= thread.Head)
        )
        {
            foreach (var message in await store.Entries(Id, decide.Seq - 1, 1, CancellationToken.None))
            {
                thread.Moderation.HiddenMessages[message.Seq] = message;
            }
        }
    }
}

/// <summary>Pays what a thread gave while its grain or the member's went down.</summary>
internal sealed class ReflectionDues(HubDatabase database) : IFeature, IJob
{
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(10);
    private const int Some = 500;

    public JobInfo Info { get; } = new("reflection-points", "发放心得积分", "Award points for reflections");

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        // '.' follows '-': everything that begins with s-.
        var due = await database.Query<Award>(
            $"""
            select member, rule, source, at, reverses from award_due
            where gathering >= {"s-"} and gathering < {"s."} and at < {now - Grace}
            order by at, member, rule, source, reverses limit {Some}
            """,
            cancellation
        );
        await JobTurn.All(due.GroupBy(static it => it.Member), own =>
            grains.GetCachedGrain<IMemberGrain>(own.Key).Award([.. own])
        );
    }
}
