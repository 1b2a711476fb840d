namespace Modules.Meetings;

internal sealed class RoomData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts =>
        [Gatherings, Attendance, Excuses, Messages, Reactions, Ballots, Appeals, Summons, Consents];

    private static MyDataPart Gatherings =>
        MyDataPart.OpenToUnconfirmed(
            "gatherings",
            "应到名单",
            ["roster_line"],
            """
            select g.topic, g.node_name as organisation, g.opens_at, r.name, r.unit, r.category, r.relation, r.expected,
                r.eligible,
                case when r.not_joined = 0 then 0 else 1 end as not_joined, g.voided,
                r.waited_ms / 1000 as waited_seconds
            from roster_line r join gathering g on g.id = r.gathering where r.member = @Member order by g.opens_at
            """
        );

    private static MyDataPart Attendance =>
        MyDataPart.OpenToUnconfirmed(
            "attendance",
            "进出记录",
            ["attendance_mark"],
            """
            select g.topic, a.inside, a.at from attendance_mark a join gathering g on g.id = a.gathering
            where a.member = @Member order by a.id
            """
        );

    private static MyDataPart Excuses =>
        new(
            "excuses",
            "请假",
            ["excuse"],
            """
            select g.topic, e.reason, e.at from excuse e join gathering g on g.id = e.gathering where e.member = @Member
                order by e.at
            """
        );

    private static MyDataPart Messages =>
        new(
            "messages",
            "发言",
            ["message"],
            """
            select g.topic, m.seq, m.kind, m.at, m.target, m.body from message m join place g on g.id = m.gathering
            where m.author is not null and m.author || '' = @Member and substr(m.gathering, 1, 2) <> 's-' order by m.at
            """
        );

    private static MyDataPart Reactions =>
        MyDataPart.OpenToUnconfirmed(
            "reactions",
            "表态",
            ["reaction"],
            """
            select g.topic, r.seq, r.emoji, r.at from reaction r join place g on g.id = r.gathering
                where r.member = @Member order by r.at
            """
        );

    private static MyDataPart Ballots =>
        MyDataPart.OpenToUnconfirmed(
            "ballots",
            "投票",
            ["ballot"],
            """
            select g.topic, b.poll, b.choices
            from ballot b join gathering g on g.id = b.gathering where b.member = @Member order by b.gathering, b.poll
            """
        );

    private static MyDataPart Appeals =>
        MyDataPart.OpenToUnconfirmed(
            "appeals",
            "申诉",
            ["appeal"],
            """
            select g.topic, a.seq, a.text, a.at, a.restored, a.decided_at from appeal a
                join place g on g.id = a.gathering
            where a.member = @Member order by a.at
            """
        );

    private static MyDataPart Summons =>
        MyDataPart.OpenToUnconfirmed(
            "summons",
            "召集的闪聚",
            ["gathering"],
            """
            select topic, node_name as organisation, opens_at, closed_at from gathering where summoner = @Member
                and trial = 0 order by opens_at
            """
        );

    private static MyDataPart Consents =>
        MyDataPart.OpenToUnconfirmed(
            "consents",
            "同意的发言规则",
            ["posting_consent"],
            """
            select n.name as organisation, c.version, c.at from posting_consent c join node n on n.id = c.node
                where c.member = @Member order by c.at
            """
        );
}
