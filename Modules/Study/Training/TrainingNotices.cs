using Platform.Storage.Queries;

namespace Modules.Study;

/// <summary>A notice about the class or base <paramref name="Subject"/>.</summary>
[method: ExplicitConstructor]
public sealed record TrainingNotice(TrainingNoticeKind Kind, string Subject, string Title, DateTimeOffset At);

/// <summary>
/// Notices about training. Each is committed with its cause, together with the inbox line that makes the phone ring.
/// </summary>
public sealed class TrainingNotices(HubDatabase database) : IFeature
{
    /// <summary>The live event that makes open pages reload.</summary>
    internal const string Changed = "training";
    private const string DeskChanged = "class-desk";

    public Task<IReadOnlyList<TrainingNotice>> GetAll(
        string member,
        DateTimeOffset since,
        CancellationToken cancellation = default
    ) =>
        database.Query<TrainingNotice>(
            $"""
            select t.kind, t.subject, coalesce(c.title, b.name) as title, t.at
            from training_notice t left join training_class c on c.id = t.subject
                left join training_base b on b.id = t.subject
            where t.member = {member} and t.at > {since} order by t.at desc, t.subject, t.kind limit {Paging.Default}
            """,
            cancellation
        );

    internal static Changes Send(TrainingNoticeKind kind, string subject, string member, DateTimeOffset now) =>
        Store(kind, subject, $"{member}", now).Push(member, Changed, subject);

    internal async Task<Changes> SendAll(TrainingNoticeKind kind, string subject, Sql members, DateTimeOffset now) =>
        Store(kind, subject, members, now).Then(await Refresh(subject, members));

    /// <summary>
    /// Stores a notice for the people that <paramref name="members"/> selects inside the transaction.
    /// </summary>
    internal static Changes Store(TrainingNoticeKind kind, string subject, Sql members, DateTimeOffset now)
    {
        var line = $"{TrainingNoticeTarget.Kind}/{now.ToUnixTimeMilliseconds()}";
        Sql people = $"select id as member from member where id in ({members})";
        return new Changes()
            .May(InboxLines.Add(people, line, Urgency.Soon, Notification.Place, now))
            .May(
                $"""
                insert into training_notice (member, subject, kind, at) select id, {subject}, {kind}, {now} from member
                    where id in ({members})
                on conflict (member, subject, kind) do update set at = excluded.at
                """
            );
    }

    /// <summary>Reloads the desks of a class's organisers. An online course has no list of people to reload.</summary>
    internal async Task<Changes> RefreshDesk(string id)
    {
        var roles = Array.ConvertAll(Rights.OrganisingRoles, static role => role.ToString());
        return
            await database.First<string>(
                $"select n.path from training_class c join node n on n.id = c.node where c.id = {id} and c.online = 0"
            )
                is { } path
            ? await Refresh(id, OfficersAlong(path, roles), DeskChanged)
            : new Changes();
    }

    internal async Task<Changes> Refresh(string subject, Sql members, string kind = Changed) =>
        (await database.Query<string>(members)).Aggregate(new Changes(), (changes, member) =>
            changes.Push(member, kind, subject)
        );

    private static Sql OfficersAlong(string path, string[] roles) =>
        $"select distinct member from office where node in {path.Split('/')} and role in {roles} and ended_at is null";
}
