namespace Modules.Supervision;

internal sealed class ResultData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Results];

    private static MyDataPart Results =>
        MyDataPart.OpenToUnconfirmed(
            "results",
            "成果",
            ["result", "result_person"],
            """
            select title, day, link, state, reason, at from result
            where id in (select id from result where entered_by = @Member union select result from result_person
                where member = @Member) order by at
            """
        );
}
