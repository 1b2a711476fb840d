namespace Modules.Elections;

internal sealed class EvaluationData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Grades];

    private static MyDataPart Grades =>
        MyDataPart.OpenToUnconfirmed(
            "grades",
            "民主评议",
            ["evaluation_grade"],
            """
            select g.year, g.grade, g.reason, g.dispute, g.disputed_at, g.answered_at from evaluation_grade g
                join evaluation e on e.id = g.evaluation
            where g.member = @Member and e.review_ends_at is not null order by g.year
            """
        );
}
