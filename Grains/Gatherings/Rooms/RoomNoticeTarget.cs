using Storage;

namespace Grains.Gatherings;

/// <summary>Summons, reminders of meetings, and what was said to the member in a room or chat.</summary>
public sealed class RoomNoticeTarget : IFeature, INoticeTarget
{
    public string? Link(string place, string line, Urgency urgency)
    {
        // The event of a message is its place and number, as in its link.
        var target = urgency == Urgency.Soon ? line : place;
        return place switch
        {
            ['g', '-', ..] => urgency == Urgency.Meeting ? $"/meeting/{target}" : $"/room/{target}",
            _ => Chat.Is(place) ? $"/chat/{target}" : null,
        };
    }

    public Sql IsSettled(DateTimeOffset now) =>
        $"""
            (i.urgency <> {Urgency.Soon} and exists (select 1 from attendance_mark a where a.gathering = i.place
                and a.member = i.member))
            or exists (select 1 from excuse e where e.gathering = i.place and e.member = i.member and e.reason <> ''
                and (i.urgency <> {Urgency.Meeting} or e.at >= i.at))
            or (i.urgency = {Urgency.Soon} and ({PersonalCall.IsHidden}
                or exists (select 1 from chat c where c.id = i.place and not {PersonalCall.TakesPart})))
            """;
}
