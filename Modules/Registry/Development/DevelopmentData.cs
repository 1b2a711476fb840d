namespace Modules.Registry;

internal sealed class DevelopmentData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Development, Admissions, AdmissionReview];

    private static MyDataPart Development =>
        MyDataPart.OpenToUnconfirmed(
            "development",
            "发展历程",
            ["development", "development_step"],
            """
            select s.day, s.step, s.evidence, s.reason, s.months, s.at from development_step s where s.member = @Member
                order by s.version
            """
        );

    private static MyDataPart Admissions =>
        MyDataPart.OpenToUnconfirmed(
            "admissions",
            "支部大会决议",
            ["admission"],
            "select step, day, resolution, state, decided_at from admission where member = @Member order by at"
        );

    private static MyDataPart AdmissionReview =>
        MyDataPart.OpenToUnconfirmed(
            "admissionReview",
            "预审和介绍人",
            ["admission_review"],
            """
            select r.reviewed_on, r.evidence, a.name as first_introducer, b.name as second_introducer
            from admission_review r left join member a on a.id = r.first_introducer
                left join member b on b.id = r.second_introducer where r.member = @Member
            """
        );
}
