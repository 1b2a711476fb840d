namespace Modules.Supervision;

internal sealed class YearEndData : IFeature, IPersonalData, IUploadUse
{
    public IEnumerable<MyDataPart> Parts =>
        [
            new(
                "selfReviews",
                "对照检查材料",
                ["self_review", "self_review_reminder"],
                """
                select r.year, r.text, f.name, r.at from self_review r left join media f on f.id = r.media
                where r.member = @Member order by r.year
                """
            ),
            MyDataPart.OpenToUnconfirmed(
                "rectifications",
                "整改事项",
                ["rectification"],
                """
                select year, problem, measure, due, state, result, done_on, at from rectification
                where member = @Member order by at, id
                """
            ),
        ];

    public IEnumerable<MediaPurpose> Purposes => [MediaPurpose.SelfReview];

    public IEnumerable<Sql> References => [$"self_review e where e.media = m.id"];
}
