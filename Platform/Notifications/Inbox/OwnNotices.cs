using Platform.Storage.Queries;

namespace Platform.Notifications;

public sealed record NoticesView(NoticeView[] Notices);

/// <summary>Collects a member's notices from the features that have some.</summary>
public sealed class OwnNotices(
    HubDatabase database,
    IEnumerable<INoticeSource> sources,
    PartSwitches parts,
    TimeProvider clock
) : IFeature
{
    /// <summary>How long a notice is shown.</summary>
    private static readonly TimeSpan Shown = TimeSpan.FromDays(30);

    public async Task<NoticesView> Read(Actor actor, CancellationToken cancellation)
    {
        var request = new NoticeRequest(actor, clock.Now() - Shown, clock.Now())
        {
            Parts = await parts.Recent(cancellation),
        };
        var likely = await WithSign(request, cancellation);
        var found = await Reads.Together(() =>
            Task.WhenAll(likely.Select(source => source.Read(request, cancellation)))
        );
        var (marked, unmarked) = (new List<NoticeView>(), new List<NoticeView>());
        foreach (var (source, notices) in likely.Zip(found))
        {
            (source.KnowsUnread ? marked : unmarked).AddRange(notices);
        }

        // Read last, so that a notice that has just arrived is never shown as read.
        var unread = unmarked is [] ? [] : await Unread(actor.Member, cancellation);
        var all = unmarked.Select(notice => notice with { New = unread.Contains(notice.At) }).Concat(marked);
        return new NoticesView([
            .. all.OrderByDescending(static notice => notice.At)
                .ThenBy(static notice => notice.Id, StringComparer.Ordinal),
        ]);
    }

    private async Task<INoticeSource[]> WithSign(NoticeRequest request, CancellationToken cancellation)
    {
        var running = sources.Where(request.Parts.Runs).ToList();
        Sql query = $"select ''";
        foreach (var source in running)
        {
            query.AppendFormatted((Sql)$" || case when {source.Sign(request)} then '+' else '-' end");
        }

        var signs = await database.First<string>(query, cancellation);
        return [.. running.Where((_, nth) => signs![nth] == '+')];
    }

    /// <summary>When those happened that the member has not read yet on any device.</summary>
    private async Task<HashSet<DateTimeOffset>> Unread(string member, CancellationToken cancellation) =>
        (
            await database.Query<DateTimeOffset>(
                $"select at from inbox where member = {member} and place = {Notification.Place} and read_at is null",
                cancellation
            )
        ).ToHashSet();
}
