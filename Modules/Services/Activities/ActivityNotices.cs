using Platform.Storage.Queries;

namespace Modules.Services;

/// <summary>A notice about the activity, project, stint or booking <paramref name="Subject"/>.</summary>
[method: ExplicitConstructor]
internal sealed record ActivityNotice(ActivityNews News, string Subject, string Title, string Why, DateTimeOffset At);

/// <summary>
/// Notices about activities, projects, stints and bookings. Each is committed with its cause, together with the inbox
/// line that makes the phone ring.
/// </summary>
internal sealed class ActivityNotices(HubDatabase database) : IFeature, IExpiring
{
    /// <summary>Live events that make open pages reload. The first also stands for a new notice.</summary>
    internal const string Activity = "activity",
        Project = "project";

    public Task<IReadOnlyList<ActivityNotice>> GetAll(
        string member,
        DateTimeOffset since,
        CancellationToken cancellation = default
    ) =>
        database.Query<ActivityNotice>(
            $"select news, subject, title, why, at from activity_notice where member = {member} and at > {since} order by at desc, subject, news limit {Paging.Default}",
            cancellation
        );

    /// <param name="members">Who gets it is selected inside the transaction.</param>
    /// <param name="candidates">Whose devices are told, where that depends on the transaction.</param>
    internal async Task<Changes> Send(
        ActivityNotice notice,
        Sql members,
        Sql? candidates = null,
        Urgency urgency = Urgency.Soon
    )
    {
        var (news, subject, title, why, at) = notice;
        var line = $"{ActivityNoticeTarget.Kind}/{at.ToUnixTimeMilliseconds()}";
        Sql people = $"select id as member from member where id in ({members})";
        var changes = new Changes()
            .May(InboxLines.Add(people, line, urgency, Notification.Place, at))
            .May(
                $"""
                insert into activity_notice (member, subject, news, title, why, at) select id, {subject}, {news},
                    {title}, {why}, {at} from member where id in ({members})
                on conflict (member, subject, news) do update set title = excluded.title, why = excluded.why,
                    at = excluded.at
                """
            );
        return (await database.Query<string>($"select id from member where id in ({candidates ?? members})")).Aggregate(
            changes,
            (all, member) => all.Push(member, Activity, subject)
        );
    }

    internal Task<Changes> Send(ActivityNews news, ActivityRow row, Sql members, DateTimeOffset now, string why = "") =>
        Send(new ActivityNotice(news, row.Id, row.Title, why, now), members);

    Task<IEnumerable<Expiry>> IExpiring.Expiries(DateTimeOffset now) =>
        Task.FromResult<IEnumerable<Expiry>>([Expiry.Notices(database, "activity_notice", now)]);
}
