using Platform.Storage.Queries;

namespace Modules.Elections;

/// <summary>The latest news for a member about the election or evaluation <paramref name="Subject"/>.</summary>
[method: ExplicitConstructor]
public sealed record ElectionNotice(ElectionNews News, string Subject, string Node, string NodeName, DateTimeOffset At);

/// <summary>
/// Notices about elections and evaluations, committed with their cause. Each replaces the last one about the same
/// subject.
/// </summary>
public sealed class ElectionNotices(HubDatabase database) : IFeature
{
    /// <summary>The live event for pages that show the subject.</summary>
    public const string Changed = "election";
    private const string Personal = "election-news";

    /// <summary>In a larger organisation, the others find the notice when they next connect.</summary>
    private const int MaxPushed = 2_000;

    public Task<IReadOnlyList<ElectionNotice>> GetAll(
        string member,
        DateTimeOffset since,
        CancellationToken cancellation = default
    ) =>
        database.Query<ElectionNotice>(
            $"""
            select e.news, e.subject, e.node, n.name as node_name, e.at from election_notice e
                join node n on n.id = e.node
            where e.member = {member} and e.at > {since} order by e.at desc, e.subject limit {Paging.Default}
            """,
            cancellation
        );

    internal static Changes Send(
        ElectionNews news,
        string subject,
        string node,
        IEnumerable<string> members,
        DateTimeOffset now
    )
    {
        var (people, line) = (
            members.Distinct().ToArray(),
            $"{ElectionNoticeTarget.Kind}/{now.ToUnixTimeMilliseconds()}"
        );
        var changes = InboxLines
            .AddForEach(people, line, Urgency.Soon, Notification.Place, now)
            .Insert(
                $"election_notice (member, subject, node, news, at)",
                people,
                member => $"{member}, {subject}, {node}, {news}, {now}",
                $"on conflict (member, subject) do update set news = excluded.news, at = excluded.at"
            );
        return people.Take(MaxPushed).Aggregate(changes, (all, member) => all.Push(member, Personal, subject));
    }

    /// <summary>Takes back invitations that no longer apply.</summary>
    internal static Sql Withdraw(string subject) => $"delete from election_notice where subject = {subject}";
}
