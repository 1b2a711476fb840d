namespace Platform.Core;

/// <summary>What has happened to a request. The names are stored; never rename one.</summary>
public enum FlowEvent
{
    /// <summary>It has reached somebody who has to act on it.</summary>
    Asked,
    Granted,
    Declined,
    Answered,
    Merged,
    Moved,
    Dropped,
}

/// <summary>Tells the other side of a request what has become of it: in their notices, and on their phone.</summary>
/// <param name="Title">Names the thing. It holds no person's name, because the reader may not be allowed to see that.</param>
/// <param name="Page">The client's path that the notice opens.</param>
public sealed record FlowNotice(Flow Flow, FlowEvent Event, string Title, string Page)
{
    /// <summary>The reason or the answer.</summary>
    public string? Note { get; init; }

    public FlowNotice(Flow flow, bool isGranted, string title, string page)
        : this(flow, isGranted ? FlowEvent.Granted : FlowEvent.Declined, title, page) { }

    /// <summary>Whoever acts is not told of it.</summary>
    public Changes Send(IEnumerable<string?> members, string actorId, DateTimeOffset now)
    {
        string[] told = [.. members.OfType<string>().Where(it => it != actorId).Distinct()];
        return new Changes()
            .Insert($"flow_notice (id, member, flow, event, title, note, page, at)", told, member =>
                $"{Ids.New("fn-")}, {member}, {Flow}, {Event}, {Title}, {Note ?? ""}, {Page}, {now}"
            )
            .Then(
                InboxLines.AddForEach(told, $"{Notification.Place}/{now.Ms()}", Urgency.Soon, Notification.Place, now)
            )
            .NotifyEach([.. told.Select(static it => new MemberNotice(it, new Notice(NoticeKinds.Flow, it)))]);
    }
}
