using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>
/// Recent lines of the inbox that lead to a room, a chat or an <see cref="IWaitingPlace"/>, in one query.
/// </summary>
internal sealed class WaitingNoticeSource(
    HubDatabase database,
    IEnumerable<IWaitingPlace> places,
    IThreadSource threads,
    LapsedPlaces lapsedPlaces
) : IFeature, INoticeSource
{
    private static readonly TimeSpan Shown = TimeSpan.FromDays(3);

    /// <summary>Of one kind in one place. The place itself lists the earlier ones.</summary>
    private const int MaxMessages = 20;

    public bool KnowsUnread => true;

    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow(
            $"inbox where member = {request.Member} and urgency in ({Urgency.Soon}, {Urgency.Meeting}) and at > {request.Now - Shown}"
        );

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var lines = (await Waits(request.Member, request.Now, cancellation)).ToList();
        string[] meetings =
        [
            .. lines.Where(static it => it.Body is not null).Select(static it => it.Place).Where(RoomId.IsMeeting),
        ];
        var lapsed = meetings is [] ? [] : await lapsedPlaces.FindLapsed(request.Actor, meetings, cancellation);
        lines.RemoveAll(it => lapsed.Contains(it.Place));
        return lines.Select(line => new NoticeView(KindOf(line), line.Id, "", "", line.At)
        {
            New = line.New,
            Title = line.Title,
            Name = line.Name,
            Variant = line.Variant,
            OpensAt = line.Urgency == Urgency.Meeting ? line.OpensAt : null,
        });
    }

    /// <summary>
    /// What waits for the member in chats, gatherings, consultations, cases, censuses and transfers: each message that calls them, and else the latest line of a place, for as
    /// long as phones would ring for it. What was answered below an item comes with the week's reading.
    /// </summary>
    public async Task<IEnumerable<Waiting>> Waits(string member, DateTimeOffset now, CancellationToken cancellation) =>
        (
            await database.Query<Waiting>(
                $"""
                select w.id, w.place, w.urgency, w.at, w.new, w.title, w.body, w.answers, w.opens_at, w.summoned_at,
                    w.variant from (
                    select case when m.seq is null then i.place else i.event end as id, i.place, i.urgency, i.at, case
                        when i.read_at is null then 1 else 0 end as new,
                        case
                            when i.urgency = {Urgency.Meeting} then case when g.state = 'Planned' then g.topic end
                            when m.seq is null then coalesce({Titles(member, now)})
                            when {PersonalCall.IsHidden} then null
                            else coalesce(g.topic, (select n.name from chat c join node n on n.id = c.node
                                where c.id = i.place and {PersonalCall.TakesPart}),
                                ({threads.TopicTitle($"i.place")}))
                        end as title, g.opens_at, g.summoned_at, coalesce({Variants(member)}) as variant,
                        m.body, case when t.author = i.member then 1 else 0 end as answers
                    from inbox i
                    left join message m on m.gathering = i.place and m.seq = {PersonalCall.MessageSeq}
                        and m.kind = 'Message'
                    left join message t on t.gathering = m.gathering and t.seq = m.target
                    left join gathering g on g.id = i.place
                    where i.member = {member} and i.urgency in ({Urgency.Soon}, {Urgency.Meeting})
                    and i.at > {now - Shown}) w
                where w.title is not null order by w.at desc, w.id
                """,
                cancellation
            )
        ).GroupBy(static line => (line.Place, line.Answers, line.IsNotice)).SelectMany(static alike => alike.Take(alike.First().Body is null ? 1 : MaxMessages)).OrderByDescending(static line => line.At);

    private Sql Titles(string member, DateTimeOffset now) =>
        places.Aggregate((Sql)$"null", (all, place) => $"({place.Title(member, now)}), {all}");

    private Sql Variants(string member) =>
        places.Aggregate((Sql)$"null", (all, place) => $"({place.Variant(member)}), {all}");

    private NoticeKind KindOf(Waiting line)
    {
        if (line.Urgency == Urgency.Meeting)
        {
            return line.IsMoved ? NoticeKind.Moved : NoticeKind.Meeting;
        }

        return places.FirstOrDefault(place => line.Place.StartsWith(place.Prefix, StringComparison.Ordinal))
                is { } owner
                ? owner.Kind
            : line.Answers ? NoticeKind.Answer
            : line.IsNotice ? NoticeKind.Announcement
            : NoticeKind.Mention;
    }
}

/// <summary>
/// Something for the member that a place holds: something said to them in a chat or gathering, a gathering that
/// comes up, a consultation or census that waits.
/// </summary>
/// <param name="Id">The place; of a message also its seq: <c>chat-…/17</c>.</param>
/// <param name="Title">Of the place.</param>
/// <param name="Body">Of the message.</param>
/// <param name="Answers">It answers the member.</param>
[method: ExplicitConstructor]
internal sealed record Waiting(
    string Id,
    string Place,
    Urgency Urgency,
    DateTimeOffset At,
    bool New,
    string Title,
    string? Body,
    bool Answers,
    DateTimeOffset? OpensAt,
    DateTimeOffset? SummonedAt,
    string? Variant
)
{
    /// <summary>It tells of a new time: a reminder comes shortly before the opening, or with the summons.</summary>
    public bool IsMoved => At != OpensAt - MeetingReminders.Ahead && At != SummonedAt;

    private EntryBody? Message => Body is null ? null : EntryBody.Read(Body);

    public string? Name => Message?.AuthorName;

    /// <summary>It was put on top for all.</summary>
    public bool IsNotice => Message?.Value is not null;
}
