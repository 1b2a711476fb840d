namespace Modules.Study;

internal sealed class MonthData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Months];

    private static MyDataPart Months =>
        MyDataPart.OpenToUnconfirmed(
            "months",
            "每月参与",
            ["month_line"],
            """
            select l.month, l.about, l.since as first_day, l.until as last_day, n.name as organisation, l.days,
                l.columns, l.items, l.reflections, l.articles,
                l.lessons, l.suggestions, l.spoke, l.expected, l.attended
            from month_line l join node n on n.id = l.node where l.member = @Member order by l.month, l.about, l.since
            """
        );
}
