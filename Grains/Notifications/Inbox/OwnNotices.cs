using Storage;

namespace Grains.Notifications;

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

    public async Task<NoticesView> Read(Actor by, CancellationToken cancellation)
    {
        var request = new NoticeRequest(by, clock.Now() - Shown, clock.Now())
        {
            Parts = await parts.Recent(cancellation),
        };
        var (marked, unmarked) = (new List<NoticeView>(), new List<NoticeView>());
        foreach (var source in sources.Where(request.Parts.Runs))
        {
            (source.KnowsUnread ? marked : unmarked).AddRange(await source.Read(request, cancellation));
        }

        // Read last, so that a notice that has just arrived is never shown as read.
        var unread = await Unread(by.Member, cancellation);
        var all = unmarked.Select(notice => notice with { New = unread.Contains(notice.At) }).Concat(marked);
        return new NoticesView([
            .. all.OrderByDescending(static notice => notice.At)
                .ThenBy(static notice => notice.Id, StringComparer.Ordinal),
        ]);
    }

    /// <summary>When those happened that the member has not read yet on any device.</summary>
    private async Task<IReadOnlySet<DateTimeOffset>> Unread(string member, CancellationToken cancellation) =>
        (
            await database.Query<DateTimeOffset>(
                $"select at from inbox where member = {member} and place = {Word.Place} and read_at is null",
                cancellation
            )
        ).ToHashSet();
}
