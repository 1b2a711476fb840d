namespace Modules.Registry;

internal sealed class CensusData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Censuses];

    private static MyDataPart Censuses =>
        MyDataPart.OpenToUnconfirmed(
            "censuses",
            "组织关系摸排",
            ["census_line"],
            """
            select c.title, l.category, l.relation, l.answer, l.evidence, l.answered_at, l.applied_at
            from census_line l join census c on c.id = l.census where l.member = @Member order by c.opened_at
            """
        );
}
