namespace Platform.Organisation;

public sealed class MemberData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Profile, Standings, Memberships, Privacy, Conflicts];

    private static MyDataPart Profile =>
        MyDataPart.OpenToUnconfirmed(
            "profile",
            "基本信息",
            ["member"],
            """
            select m.number, m.name, m.category, m.relation, m.phone, m.staff_number, m.joined_on,
                n.name as organisation, m.created_at, m.locale,
                m.department, m.arrived_on, m.confirmed_on
            from member m join node n on n.id = m.node where m.id = @Member
            """
        );

    private static MyDataPart Standings =>
        MyDataPart.OpenToUnconfirmed(
            "standings",
            "身份变动",
            ["organisation_change"],
            """
            select c.at, c.cause, f.name as from_organisation, c.from_category, c.from_relation,
                t.name as to_organisation, c.to_category, c.to_relation
            from organisation_change c left join node f on f.id = c.from_node left join node t on t.id = c.to_node
            where c.subject = @Member and c.kind = 'Standing' order by c.seq
            """
        );

    private static MyDataPart Memberships =>
        MyDataPart.OpenToUnconfirmed(
            "memberships",
            "所属组织",
            ["membership"],
            """
            select n.name as organisation, s.kind, s.since, s.until from membership s join node n on n.id = s.node
            where s.member = @Member order by s.since
            """
        );

    private static MyDataPart Privacy =>
        MyDataPart.OpenToUnconfirmed(
            "privacy",
            "公开范围",
            ["privacy"],
            "select audience, changed_at from privacy where member = @Member"
        );

    private static MyDataPart Conflicts =>
        new(
            "conflicts",
            "不愿公开的对象",
            ["privacy_conflict"],
            "select name from privacy_conflict where member = @Member order by name"
        );
}
