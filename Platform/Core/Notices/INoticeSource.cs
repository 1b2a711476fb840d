namespace Platform.Core;

/// <summary>
/// A feature that adds to a member's notices. It reads them from its own rows, so they cannot differ from those.
/// </summary>
public interface INoticeSource
{
    /// <summary>
    /// It sets <see cref="NoticeView.New"/> itself. Otherwise an unread <see cref="Notification"/> of the same moment does.
    /// </summary>
    bool KnowsUnread => false;

    /// <summary>
    /// A cheap condition that holds whenever <see cref="Read"/> would find something. Most members have news from few sources,
    /// so one query asks all signs, and only the sources whose sign holds are read.
    /// </summary>
    Sql Sign(NoticeRequest request);

    Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation);
}

/// <param name="Since">Older news is no longer shown.</param>
public sealed record NoticeRequest(Actor Actor, DateTimeOffset Since, DateTimeOffset Now)
{
    public string Member => Actor.Member;

    /// <summary>For a source that serves several parts.</summary>
    public PartStates Parts { get; init; } = PartStates.AllOn;
}
