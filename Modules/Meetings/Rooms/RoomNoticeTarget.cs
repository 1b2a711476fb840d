using Grains.Gatherings;
using Platform.Notifications;

namespace Modules.Meetings;

/// <summary>Summons, reminders of meetings, and what was said to the member in a room or chat.</summary>
internal sealed class RoomNoticeTarget : IFeature, INoticeTarget, ISummonsSource
{
    public Sql Summonses =>
        $"""
            select id, node, summoner, type, topic, sms, case when emergency <> '' then 1 else 0 end as is_emergency,
                case when state = 'Planned' then opens_at end as opens_at,
                case when state = 'Open' then closes_at end as closes_at
            from gathering
            """;

    public Sql About(Sql place, string member) =>
        $"""
            select topic from gathering where id = {place}
            union all select n.name from chat c join node n on n.id = c.node where c.id = {place}
            """;

    public Sql NodeOf(Sql place) =>
        $"select node from gathering where id = {place} union all select node from chat where id = {place}";

    public string? Link(string place, string line, Urgency urgency)
    {
        // The event of a message is its place and number, as in its link.
        var target = urgency == Urgency.Soon ? line : place;
        return place switch
        {
            ['g', '-', ..] => urgency == Urgency.Meeting ? $"/meeting/{target}" : $"/room/{target}",
            _ => RoomId.IsChat(place) ? $"/chat/{target}" : null,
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
