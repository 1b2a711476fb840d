namespace Modules.Supervision;

internal sealed class SelectionData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Selections];

    private static MyDataPart Selections =>
        new(
            "selections",
            "书记选聘",
            ["selection_application"],
            """
            select s.title, a.phone, a.statement, a.at, a.withdrawn_at, a.enterprise_yes, a.committee_yes, c.part,
                c.score, d.text as dispute, d.answer
            from selection_application a join selection s on s.id = a.selection
            left join selection_score c on c.application = a.id and (c.part = 'Test' or s.state <> 'Open'
                or (select count(*) from selection_score two where two.application = a.id
                    and two.part in ('First', 'Second')) = 2)
            left join selection_dispute d on d.application = a.id and d.part = c.part
            where a.member = @Member order by a.at, c.at
            """
        );
}
